/*
 * Gives a server back the temporary files that the server before the restart has left, as a machine
 * does. TemporaryFiles.java has put them into a folder in $SERVER_DIR, which the server never sees.
 */
#include "init.h"
#include "paths.h"
#include "piped.h"

#define KEPT WORLD_FILES "/.quorate-tmp"

static char kept[PATH_MAX];

static void put_back(const char *from, const struct stat *file) {
  char to[PATH_MAX];
  struct stat copy;
  format_text(to, sizeof to, WORLD "%s", below(kept, from));
  const char *in_tmp = below(WORLD_OWN, to);
  if (in_tmp && cover_shared_entry(in_tmp, S_ISDIR(file->st_mode))) return;
  const char *path = real_path(to);
  if (KERNEL(lstat, path, &copy) == 0) return;
  must(copy_entry(from, path, file), "put back a temporary file");
  /* Only root may set the owner. */
  KERNEL(lchown, path, file->st_uid, file->st_gid);
  if (!S_ISLNK(file->st_mode)) KERNEL(chmod, path, file->st_mode);
  must(KERNEL(lstat, path, &copy), "put back a temporary file");
  struct timespec time = {.tv_sec = file->st_mtime};
  note_created(id_of(&copy));
  note_times(id_of(&copy), (struct timespec[]){time, time});
}

/* A folder goes only when a later visit finds it empty. */
static void remove_entry(const char *path, const struct stat *file) {
  long error = KERNEL(unlinkat, AT_FDCWD, path, S_ISDIR(file->st_mode) ? AT_REMOVEDIR : 0);
  if (error != -ENOTEMPTY) must(error, "remove a file from " KEPT);
}

void put_back_temporary_files(void) {
  char path[PATH_MAX];
  format_text(kept, sizeof kept, "%s", real_path(KEPT));
  if (KERNEL(access, kept, F_OK) < 0) return;
  visit_below(strcpy(path, kept), put_back);
  while (KERNEL(rmdir, kept) == -ENOTEMPTY) visit_below(strcpy(path, kept), remove_entry);
}
