/* A native addon whose function `remove` deletes the file with a name in the folder `uploads`, and `write` creates one at a path. */
#include <stddef.h>
#include <stdio.h>

/* The part of Node-API that is needed, so that no headers are. */
typedef void *(*callback)(void *env, void *call);
int napi_get_cb_info(void *env, void *call, size_t *count, void **args, void **self, void **data);
int napi_get_value_string_utf8(void *env, void *value, char *text, size_t size, size_t *length);
int napi_create_function(void *env, const char *name, size_t length, callback, void *data, void **result);
int napi_set_named_property(void *env, void *object, const char *name, void *value);

static void read_argument(void *env, void *call, char *text) {
  void *argument;
  napi_get_cb_info(env, call, &(size_t){1}, &argument, NULL, NULL);
  napi_get_value_string_utf8(env, argument, text, 500, NULL);
}

static void *remove_upload(void *env, void *call) {
  char path[600] = "uploads/";
  read_argument(env, call, path + 8);
  remove(path);
  return NULL;
}

static void *write_file(void *env, void *call) {
  char path[600];
  read_argument(env, call, path);
  FILE *file = fopen(path, "w");
  if (file) fclose(file);
  return NULL;
}

void *napi_register_module_v1(void *env, void *exports) {
  void *function;
  napi_create_function(env, NULL, 0, remove_upload, NULL, &function);
  napi_set_named_property(env, exports, "remove", function);
  napi_create_function(env, NULL, 0, write_file, NULL, &function);
  napi_set_named_property(env, exports, "write", function);
  return exports;
}
