/*
 * The order of the entries in the server's own folders. The kernel's order depends on the file
 * system and on its history, so it differs between hosts, and after an image was loaded.
 *
 * Here the entries are sorted by a hash of their names, which is their place. The descriptor's
 * offset is the next place. So a listing keeps no other state, and goes on after any change.
 */
#include <dirent.h>

#include "calls.h"
#include "paths.h"

enum { BATCH_BYTES = 32768 };

/* Every file system lets a folder's offset be so large. */
enum { PLACES = 1 << 30 };

/*
 * This flag in a directory entry's d_type means that d_ino is already translated to the inode
 * number that the server sees. Entries from the server's private /tmp are translated early, because
 * they lie on another device than the listed folder.
 */
enum { HAS_SHOWN_NUMBER = 0x80 };

static bool is_dot(const char *name) {
  return !strcmp(name, ".") || !strcmp(name, "..");
}

static off_t place_of(const char *name) {
  if (is_dot(name)) return strlen(name);
  uint64_t hash = 0;
  for (; *name; name++) hash = (hash + (uint8_t)*name) * 0x9e3779b97f4a7c15;
  return sizeof ".." + (hash >> 32) % PLACES;
}

static bool is_before(const struct dirent64 *one, const struct dirent64 *other) {
  if (one->d_off != other->d_off) return one->d_off < other->d_off;
  return strcmp(one->d_name, other->d_name) < 0;
}

static void add_to_batch(const struct dirent64 *entry) {
  bool is_full = server->batch.count == COUNT(server->batch.sorted);
  if (is_full && !is_before(entry, server->batch.sorted[BATCH_ENTRIES])) return;
  size_t at = is_full ? BATCH_ENTRIES : server->batch.count++;
  struct dirent64 *copy = is_full ? server->batch.sorted[at] : &server->batch.entries[at];
  memcpy(copy, entry, offsetof(struct dirent64, d_name));
  strncpy(copy->d_name, entry->d_name, sizeof copy->d_name);
  for (; at > 0 && is_before(copy, server->batch.sorted[at - 1]); at--) {
    server->batch.sorted[at] = server->batch.sorted[at - 1];
  }
  server->batch.sorted[at] = copy;
}

/*
 * Reads a folder's entries into the buffer from which the server's getdents64 is answered. `shared`
 * is the folder's path if the folder is in the machine's /tmp, and otherwise null. `twin` is the
 * folder's stat if the folder holds the server's private additions to /tmp, and otherwise null.
 */
static long read_entries(int fd, off_t from, const char *shared, const struct stat *twin) {
  static _Alignas(struct dirent64) char entries[BATCH_BYTES];
  long bytes;
  KERNEL(lseek, fd, 0, SEEK_SET);
  while ((bytes = KERNEL(getdents64, fd, entries, sizeof entries)) > 0) {
    for (long at = 0; at < bytes;) {
      struct dirent64 *entry = (struct dirent64 *)(entries + at);
      const char *name = entry->d_name;
      at += entry->d_reclen;
      entry->d_off = place_of(name);
      if (entry->d_off < from) continue;
      if (has(OWN_WORKING_FOLDER) && strcmp(name, LAYERS_NAME) == 0) continue;
      if (shared && !is_dot(name) && !shows_shared_entry(shared, name)) continue;
      if (twin) {
        struct file_id file = {twin->st_dev, entry->d_ino};
        if (is_dot(name) || is_twin(file)) continue;
        entry->d_ino = shown_number(file);
        entry->d_type |= HAS_SHOWN_NUMBER;
      }
      add_to_batch(entry);
    }
  }
  return bytes;
}

static long read_batch(int fd, off_t from) {
  struct stat status;
  const char *shared = shared_folder(fd);
  server->batch.count = 0;
  long error = read_entries(fd, from, shared, NULL);
  if (error || !shared) return error;
  long twin = open_twin(shared);
  if (twin < 0) return twin == -ENOENT ? 0 : twin;
  error = KERNEL(fstat, twin, &status);
  if (!error) error = read_entries(twin, from, NULL, &status);
  KERNEL(close, twin);
  return error;
}

long check_empty(const char *path) {
  long fd = KERNEL(open, path, O_RDONLY | O_DIRECTORY);
  if (fd < 0) return fd;
  long error = read_batch(fd, place_of("..") + 1);
  KERNEL(close, fd);
  return server->batch.count ? -ENOTEMPTY : error;
}

/* Entries with one place are returned together, since no offset lies between them. */
static size_t fitting_entries(size_t room) {
  size_t fitting = 0;
  size_t bytes = 0;
  for (size_t i = 0; i < MIN(server->batch.count, BATCH_ENTRIES); i++) {
    bytes += server->batch.sorted[i]->d_reclen;
    bool ends_place = i + 1 == server->batch.count ||
                      server->batch.sorted[i + 1]->d_off != server->batch.sorted[i]->d_off;
    if (bytes <= room && ends_place) fitting = i + 1;
  }
  return fitting;
}

static long list_sorted(int fd, char *entries, size_t room) {
  off_t next = KERNEL(lseek, fd, 0, SEEK_CUR);
  long error = read_batch(fd, next);
  size_t count = error ? 0 : fitting_entries(room);
  long bytes = 0;
  for (size_t i = 0; i < count; i++) {
    struct dirent64 *entry = server->batch.sorted[i];
    next = ++entry->d_off;
    memcpy(entries + bytes, entry, entry->d_reclen);
    bytes += entry->d_reclen;
  }
  KERNEL(lseek, fd, next, SEEK_SET);
  if (error) return error;
  return count == 0 && server->batch.count > 0 ? -EINVAL : bytes;
}

long on_getdents64(int fd, char *entries, unsigned room) {
  struct stat folder = {0};
  KERNEL(fstat, fd, &folder);
  bool is_sorted = entries && (is_own_folder(id_of(&folder)) || shared_folder(fd));
  long bytes = is_sorted ? list_sorted(fd, entries, room) : forward();
  for (long at = 0; entries && at < bytes;) {
    struct dirent64 *entry = (struct dirent64 *)(entries + at);
    struct file_id file = {folder.st_dev, entry->d_ino};
    if (!(entry->d_type & HAS_SHOWN_NUMBER)) entry->d_ino = shown_number(file);
    entry->d_type &= ~HAS_SHOWN_NUMBER;
    at += entry->d_reclen;
  }
  return bytes;
}

void visit_below(char path[PATH_MAX], visitor *visit) {
  _Alignas(struct dirent64) char entries[BATCH_BYTES];
  size_t length = strlen(path);
  long folder = KERNEL(open, path, O_RDONLY | O_DIRECTORY);
  for (long bytes; (bytes = list_sorted(folder, entries, sizeof entries)) > 0;) {
    for (long at = 0; at < bytes; at += ((struct dirent64 *)(entries + at))->d_reclen) {
      struct stat file;
      const char *name = ((struct dirent64 *)(entries + at))->d_name;
      size_t longer = length + format_text(path + length, PATH_MAX - length, "/%s", name);
      if (is_dot(name) || longer >= PATH_MAX || KERNEL(lstat, path, &file) < 0) continue;
      visit(path, &file);
      if (S_ISDIR(file.st_mode)) visit_below(path, visit);
    }
  }
  KERNEL(close, folder);
}
