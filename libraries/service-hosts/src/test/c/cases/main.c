/* Runs the case that the argument names, or lists all cases. Talks to the client. */

#include "cases.h"

enum { CASES_MAX = 1000, SCRIPT_PORT = 4000 };

static struct entry {
  const char *name;
  enum kind kind;
  void (*run)(void);
} entries[CASES_MAX];

static int entry_count;

char *program;

void enlist(const char *name, enum kind kind, void (*run)(void)) {
  entries[entry_count] = (struct entry){name, kind, run};
  entry_count++;
}

struct sockaddr *address(const char *host, int port) {
  static _Thread_local struct sockaddr_in made;
  made = (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(port)};
  inet_pton(AF_INET, host, &made.sin_addr);
  return (struct sockaddr *)&made;
}

void serve(void) {
  int fd = MUST(socket(AF_INET, SOCK_DGRAM, 0));
  MUST(bind(fd, address("0.0.0.0", PORT), ADDRESS_BYTES));
  MUST(dup2(fd, SERVICE_FD));
  close(fd);
  hear();
}

void tell(const char *script) {
  MUST(sendto(SERVICE_FD, script, strlen(script), 0, address(CLIENT, SCRIPT_PORT), ADDRESS_BYTES));
}

void hear(void) {
  char seen[999] = "";
  if (MUST(TEMP_FAILURE_RETRY(recv(SERVICE_FD, seen, sizeof seen - 1, 0))) > 1) {
    show("the client has seen", "%s", seen + 1);
  }
}

void client(const char *script) {
  tell(script);
  hear();
}

int listening(void) {
  int fd = MUST(socket(AF_INET, SOCK_STREAM, 0));
  set_option(fd, SOL_SOCKET, SO_REUSEADDR, 1);
  MUST(bind(fd, address("0.0.0.0", PORT), ADDRESS_BYTES));
  MUST(listen(fd, 16));
  return fd;
}

int connected(void) {
  static int listener;
  if (!listener) {
    listener = listening();
  }
  client("connect");
  return MUST(accept(listener, NULL, NULL));
}

void finish(void) {
  client("finish");
  _exit(0);
}

static void run(const struct entry *entry) {
  if (entry->kind == STARTED_AGAIN) {
    entry->run();
    return;
  }
  /* The test looks for this call in a trace, to leave out the calls of the loader. */
  MUST(chdir(getenv("SERVER_DIR")));
  MUST(dup2(STDIN_FILENO, SERVICE_FD));
  if (entry->kind == AFTER_BIND) {
    serve();
  }
  entry->run();
  finish();
}

int main(int count, char **arguments) {
  program = arguments[0];
  for (const struct entry *each = entries; each < entries + entry_count; each++) {
    if (count == 1 && each->kind != STARTED_AGAIN) {
      puts(each->name);
    } else if (count > 1 && strcmp(arguments[1], each->name) == 0) {
      run(each);
      return 0;
    }
  }
  return count > 1;
}
