/*
 * Makes a working folder the server's own, at the server's first write there. Many servers keep
 * their data where they were started. The folder gets a private layer, as /tmp has (own_tmp.c).
 * The layers are in $SERVER_DIR, so restarts, backups and images keep them:
 *
 *   N/         the server's files
 *   N.path     the working folder
 *   N.first    exists if the server was started there; the layer then also covers the folder of
 *              the next start, so that no data stays behind
 *   N.hidden   the machine's files that the server has changed or removed, each ended by a zero
 */
#include <sys/mman.h>

#include "init.h"
#include "paths.h"
#include "piped.h"

enum { NAME_BYTES = sizeof WORLD_LAYERS "/0.hidden" };

/* The next call overwrites the text. */
static const char *layer_file(unsigned layer, const char *ending) {
  static char name[NAME_BYTES];
  format_text(name, sizeof name, WORLD_LAYERS "/%u%s", layer, ending);
  return real_path(name);
}

/* `folder` is empty for the root, which covers none of the machine's folders. */
static bool covers(const char *folder, const char *path) {
  static const char *const others[] = {WORLD, OUTSIDE_COPIES, "/tmp", "/proc", "/sys", "/dev"};
  char top[NAME_MAX + 2];
  struct stat file;
  if (!below(folder, path)) return false;
  for (size_t i = 0; i < COUNT(others); i++) {
    if (below(others[i], path)) return false;
  }
  if (folder[0] || !path[0] || !path[1]) return true;
  format_text(top, sizeof top, "/%.*s", (int)MIN(strcspn(path + 1, "/"), NAME_MAX), path + 1);
  return KERNEL(stat, top, &file) < 0 || !S_ISDIR(file.st_mode);
}

const struct working_folder *working_folder_of(const char *path) {
  const struct working_folder *nearest = NULL;
  for (unsigned i = 0; i < server->working.count; i++) {
    const struct working_folder *each = &server->working.all[i];
    if ((!nearest || strlen(each->path) > strlen(nearest->path)) && covers(each->path, path)) {
      nearest = each;
    }
  }
  return nearest;
}

/* Python's cache has the times of the sources, which differ between machines. */
bool is_python_cache(const char *path) {
  return strstr(path, "/__pycache__");
}

static const char *without_root(const char *folder) {
  return strcmp(folder, "/") == 0 ? "" : folder;
}

/* Null if the path is in no working folder, or if that folder cannot get a layer. */
static const char *folder_to_claim(const char *path) {
  static char current[PATH_MAX];
  const char *first = server->working.first;
  if (!has(OWN_WORKING_FOLDER) || server->working.layers == WORKING_LAYERS_MAX) return NULL;
  if (is_python_cache(path) || working_folder_of(path)) return NULL;
  if (first[0] && covers(without_root(first), path)) return first;
  if (!find_path_of(AT_FDCWD, current) || strlen(current) >= WORKING_PATH_BYTES) return NULL;
  return covers(without_root(current), path) ? current : NULL;
}

bool is_claimable(const char *path) {
  return folder_to_claim(path);
}

static const struct working_folder *add_folder(const char *path, unsigned layer) {
  struct working_folder *folder = &server->working.all[server->working.count++];
  strcpy(folder->path, without_root(path));
  folder->layer = layer;
  return folder;
}

/* The server may change its user later. */
static long make_layer_folder(const char *path) {
  long error = KERNEL(mkdir, path);
  return error == -EEXIST ? 0 : error ? error : KERNEL(chmod, path, ACCESSPERMS);
}

static long write_file(const char *path, int flags, const char *text, size_t bytes) {
  long fd = KERNEL(open, path, O_WRONLY | O_CREAT | O_NOFOLLOW | flags);
  if (fd < 0) return fd;
  KERNEL(fchmod, fd, DEFFILEMODE);
  long written = KERNEL(write, fd, text, bytes);
  KERNEL(close, fd);
  return written < 0 ? written : (size_t)written < bytes ? -ENOSPC : 0;
}

static long make_layer(unsigned layer, const char *folder) {
  long error = make_layer_folder(real_path(WORLD_LAYERS));
  if (!error) error = make_layer_folder(layer_file(layer, ""));
  if (!error && folder == server->working.first) {
    error = write_file(layer_file(layer, ".first"), O_TRUNC, "", 0);
  }
  return error ? error : write_file(layer_file(layer, ".path"), O_TRUNC, folder, strlen(folder));
}

static void note_layer(unsigned layer) {
  struct stat twin;
  must(KERNEL(stat, layer_file(layer, ""), &twin), "find the files of the working folder");
  note_twin(id_of(&twin));
  server->working.layers = layer + 1;
}

bool claim_working_folder(const char *path) {
  const char *folder = folder_to_claim(path);
  unsigned layer = server->working.layers;
  long error;
  if (!folder) return false;
  while (await_room(error = make_layer(layer, folder))) continue;
  if (error) return false;
  note_layer(layer);
  add_folder(folder, layer);
  say("its changes in %s go to $SERVER_DIR/" LAYERS_NAME "/%u", folder, layer);
  return true;
}

void list_hidden(const char *path) {
  const struct working_folder *folder = working_folder_of(path);
  if (!folder) return;
  const char *rest = path + strlen(folder->path);
  const char *list = layer_file(folder->layer, ".hidden");
  while (await_room(write_file(list, O_APPEND, rest, strlen(rest) + 1))) continue;
}

void show_working_folder(char path[PATH_MAX]) {
  const char *name = server->working.count ? below(WORLD_LAYERS, path) : NULL;
  if (!name || !name[0] || !name[1] || (name[2] && name[2] != '/')) return;
  for (unsigned i = server->working.count; i-- > 0;) {
    const struct working_folder *each = &server->working.all[i];
    size_t bytes = strlen(each->path), rest_bytes = strlen(name + 2) + 1;
    if (each->layer + '0' != (unsigned)name[1] || bytes + rest_bytes >= PATH_MAX) continue;
    memmove(path + bytes, name + 2, rest_bytes);
    memcpy(path, each->path, bytes);
    if (!path[0]) strcpy(path, "/");
    return;
  }
}

/* ---------------------------------------------------------------------------------- the start */

static const char *in_folder(const struct working_folder *folder, const char *rest) {
  static char path[WORKING_PATH_BYTES + PATH_MAX];
  format_text(path, sizeof path, "%s%.*s", folder->path, PATH_MAX - 1, rest);
  return path;
}

static void hide_listed(const struct working_folder *folder) {
  long fd = KERNEL(open, layer_file(folder->layer, ".hidden"), O_RDONLY);
  if (fd < 0) return;
  long bytes = KERNEL(lseek, fd, 0, SEEK_END);
  if (bytes > 0) {
    const char *list =
        (char *)must(KERNEL(mmap, NULL, bytes, PROT_READ, MAP_PRIVATE, fd), "read " WORLD_LAYERS);
    const char *end;
    for (const char *each = list; (end = memchr(each, 0, list + bytes - each)); each = end + 1) {
      hide_shared(in_folder(folder, each));
    }
    KERNEL(munmap, list, bytes);
  }
  KERNEL(close, fd);
}

/* The entry belongs to the folder that was added last. */
static void note_entry(const char *path, const struct stat *file) {
  const struct working_folder *folder = &server->working.all[server->working.count - 1];
  struct timespec time = {.tv_sec = file->st_mtime};
  if (!is_twin(id_of(file))) note_created(id_of(file));
  note_times(id_of(file), (struct timespec[]){time, time});
  cover_entry(in_folder(folder, path + strlen(layer_file(folder->layer, ""))), file);
}

static void cover_folder(const char *path, unsigned layer) {
  char files[PATH_MAX];
  hide_listed(add_folder(path, layer));
  format_text(files, sizeof files, "%s", layer_file(layer, ""));
  visit_below(files, note_entry);
}

static bool read_path(unsigned layer, char path[WORKING_PATH_BYTES]) {
  long fd = KERNEL(open, layer_file(layer, ".path"), O_RDONLY);
  if (fd < 0) return false;
  long bytes = KERNEL(read, fd, path, WORKING_PATH_BYTES - 1);
  KERNEL(close, fd);
  path[MAX(bytes, 0)] = '\0';
  return path[0] == '/';
}

static bool has_own_layer(const char *folder) {
  for (unsigned i = 0; i < server->working.count; i++) {
    if (strcmp(server->working.all[i].path, without_root(folder)) == 0) return true;
  }
  return false;
}

void find_working_folders(void) {
  char path[PATH_MAX];
  char *first = server->working.first;
  if (find_path_of(AT_FDCWD, path) && strlen(path) < WORKING_PATH_BYTES) strcpy(first, path);
  for (unsigned layer = 0; layer < WORKING_LAYERS_MAX && read_path(layer, path); layer++) {
    note_layer(layer);
    cover_folder(path, layer);
  }
  for (unsigned layer = 0; first[0] && layer < server->working.layers; layer++) {
    bool was_first = KERNEL(access, layer_file(layer, ".first"), F_OK) == 0;
    if (was_first && !has_own_layer(first)) cover_folder(first, layer);
  }
}
