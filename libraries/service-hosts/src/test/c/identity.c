/* Prints what a program knows of itself. With the argument "again", it then runs its own file. */
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/prctl.h>
#include <unistd.h>

int main(int count, char **arguments) {
  char file[PATH_MAX] = "", name[16] = "";
  if (readlink("/proc/self/exe", file, sizeof file - 1) < 0 || prctl(PR_GET_NAME, name) < 0) {
    return 1;
  }
  printf("%s, descriptor %d:", file, dup(0));
  for (int i = 0; i < count; i++) {
    printf(" [%s]", arguments[i]);
  }
  if (count > 1) {
    printf(" %s %s", name, (char *)getauxval(AT_EXECFN));
  }
  puts("");
  fflush(stdout);
  return strcmp(arguments[count - 1], "again") ? 0 : execl("/proc/self/exe", "itself", NULL);
}
