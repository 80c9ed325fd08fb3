// A server that catches the error of its start, and keeps trying.
const complain = (): void => console.log('the database cannot be reached');
complain();
setInterval(complain, 3000);
