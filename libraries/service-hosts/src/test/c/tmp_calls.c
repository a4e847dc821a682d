/*
 * Makes random calls on a few names below a folder, and prints each result. The arguments are the
 * folder and a seed. PreloadedTmpTest compares the server's own /tmp with Linux by this program.
 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { CALLS = 150, KINDS = 15 };

static const char *root;
static int root_fd;

static void draw_path(char *path) {
  static const char *const folders[] = {"", "", "", "a/", "a/", "b/", "c/", "a/a/", "a/../", "./"};
  const char *folder = folders[rand() % 10];
  char name = 'a' + rand() % 4;
  sprintf(path, "%s/%s%c", root, folder, name);
  if (rand() % 2) {
    sprintf(path, "%s%c", folder, name);
  }
}

static int append(const char *path, int flags) {
  int fd = open(path, O_WRONLY | O_APPEND | flags, 0644);
  return fd < 0 || dprintf(fd, "%d", rand() % 10) < 0 ? -1 : close(fd);
}

static int print_file(const char *path) {
  char text[CALLS] = "";
  int fd = openat(root_fd, path, O_RDONLY);
  return fd < 0 || read(fd, text, sizeof text - 1) < 0 ? -1 : printf("%s ", text);
}

static int print_folder(const char *path) {
  struct dirent **entries;
  int count = scandir(path, &entries, NULL, alphasort);
  for (int i = 0; i < count; i++) {
    printf("%s:%d ", entries[i]->d_name, entries[i]->d_type);
  }
  return count;
}

static mode_t mode_of(const char *path) {
  struct stat file;
  return lstat(path, &file) < 0 ? 0 : file.st_mode;
}

static int enter(const char *path) {
  char name[PATH_MAX];
  if (chdir(path) < 0) {
    return -1;
  }
  printf("%s ", getcwd(name, sizeof name));
  return append("d", O_CREAT) | fchdir(root_fd);
}

/* A folder of the machine cannot be renamed, and keeps its mode. */
static int call(int kind, const char *path, const char *other) {
  char name[PATH_MAX];
  switch (kind) {
    case 0:
      return append(path, 0);
    case 1:
      return append(path, O_CREAT | O_EXCL);
    case 2:
      return append(path, O_CREAT | O_TRUNC);
    case 3:
      return mkdirat(root_fd, path, 0755);
    case 4:
      return rmdir(path);
    case 5:
      return unlinkat(root_fd, path, 0);
    case 6:
      return remove(path);
    case 7:
      return S_ISDIR(mode_of(path)) || S_ISDIR(mode_of(other)) ? 0 : rename(path, other) < 0;
    case 8:
      return strstr(other, "..") ? 0 : symlink(other, path);
    case 9:
      return link(path, other) < 0;
    case 10:
      return S_ISREG(mode_of(path)) ? chmod(path, 0600) : 0;
    case 11:
      return print_file(path);
    case 12:
      return print_folder(path);
    case 13:
      return enter(path);
    default:
      return realpath(path, name) ? printf("%s %o ", name, mode_of(path)) : -1;
  }
}

int main(int count, char **arguments) {
  if (count != 3 || chdir(arguments[1]) < 0) {
    return 2;
  }
  root = arguments[1];
  root_fd = open(".", O_RDONLY);
  srand(atoi(arguments[2]));
  for (int i = 0; i < CALLS; i++) {
    char path[PATH_MAX], other[PATH_MAX];
    draw_path(path);
    draw_path(other);
    int kind = rand() % KINDS;
    printf("seed %s, call %d of %s and %s: ", arguments[2], kind, path, other);
    int result = call(kind, path, other);
    printf("%d %s\n", result, result < 0 ? strerrorname_np(errno) : "");
  }
}
