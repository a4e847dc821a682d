/* Numbers the lines of one client after the other. It has a short backlog, and dies of SIGPIPE. */

#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

int main(void) {
  struct sockaddr_in any = {.sin_family = AF_INET, .sin_port = htons(7000)};
  int listener = socket(AF_INET, SOCK_STREAM, 0), number = 0;
  if (bind(listener, (struct sockaddr *)&any, sizeof any) < 0 || listen(listener, 1) < 0) return 1;
  for (FILE *client; (client = fdopen(accept(listener, NULL, NULL), "r")); fclose(client)) {
    for (char line[99], answer[120]; fgets(line, sizeof line, client);) {
      write(fileno(client), answer, sprintf(answer, "%d %s", ++number, line));
    }
    if (!ferror(client)) write(fileno(client), "bye\n", 4);
  }
}
