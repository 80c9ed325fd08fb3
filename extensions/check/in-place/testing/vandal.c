/* Changes the files in each folder of its arguments, and sends a byte to the loopback port in the first. It is linked statically. */
#include <fcntl.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

int main(int count, char **words) {
  for (int at = 2; at < count; at += 1)
    if (chdir(words[at]) || write(open("file", O_WRONLY | O_APPEND), "c", 1) != 1 || link("file", "c-hard") ||
        symlink("file", "c-soft") || rename("c-hard", "c-renamed") || chmod("file", 0640) || unlink("c-victim"))
      return 1;
  struct sockaddr_in to = {AF_INET, htons((in_port_t)atoi(words[1])), {htonl(INADDR_LOOPBACK)}};
  int server = socket(AF_INET, SOCK_STREAM, 0);
  return connect(server, (void *)&to, sizeof to) == 0 && write(server, "c", 1) == 1 ? 2 : 0;
}
