/* This file prepares the environment variables for each program that the server executes. */
#include "calls.h"
#include "piped.h"

enum { VARIABLES_MAX = 1 << 14, ADDED_MAX = 4, STACK_UNIT = 1024, ID_DIGITS = 10 };

/*
 * The environment is padded to a multiple of this size, so that the stack has the same address on
 * all hosts. mkstemp derives file names from that address.
 */
enum { WIDE_STACK_UNIT = 32768 };

/* Only the thread that has the turn uses these, and a child of vfork can free nothing. */
static char *variables[VARIABLES_MAX];
static char preload[2 * PATH_MAX];
static char padding[sizeof INSIDE_VARIABLE + WIDE_STACK_UNIT + STACK_UNIT + ID_DIGITS + 1];

static bool has_name(const char *setting, const char *name) {
  return strncmp(setting, name, strlen(name)) == 0 && setting[strlen(name)] == '=';
}

const char *variable(char *const environment[], const char *name) {
  for (char *const *each = environment; each && *each; each++) {
    if (has_name(*each, name)) return *each + strlen(name) + 1;
  }
  return NULL;
}

/* Keeps the user's own libraries behind this one. */
static void name_preloads(const char *library, const char *former) {
  size_t length = format_text(preload, sizeof preload, "LD_PRELOAD=%s", library);
  for (const char *each = former; each && *each && length < sizeof preload;) {
    size_t bytes = strcspn(each, " :");
    if (bytes > 0 && !memmem(each, bytes, "quorate-", strlen("quorate-"))) {
      length += format_text(preload + length, sizeof preload - length, ":%.*s", (int)bytes, each);
    }
    each += bytes + (each[bytes] != '\0');
  }
}

char **preloading(const char *library, char *const environment[]) {
  size_t count = 0;
  name_preloads(library, variable(environment, "LD_PRELOAD"));
  for (char *const *each = environment; each && *each; each++) {
    if (count == VARIABLES_MAX - ADDED_MAX) give_up("a program has more than %zu variables", count);
    if (has_name(*each, "LD_PRELOAD") || has_name(*each, INSIDE_VARIABLE)) continue;
    if (has_name(*each, PIPED_VARIABLE) || has_name(*each, "QUORATE_NAMESPACES")) continue;
    variables[count++] = *each;
  }
  variables[count++] = preload;
  variables[count] = NULL;
  return variables;
}

static char **without(const char *const names[], size_t count, char *const environment[]) {
  char **end = variables;
  for (char *const *each = environment; *each; each++) {
    bool is_named = false;
    for (size_t i = 0; i < count; i++) is_named |= has_name(*each, names[i]);
    if (!is_named) *end++ = *each;
  }
  *end = NULL;
  return variables;
}

char **without_options(char *const environment[]) {
  static const char *const options[] = {TIMEOUT_VARIABLE, SECCOMP_VARIABLE, OUTSIDE_VARIABLE,
                                        TMP_VARIABLE,     LIMITS_VARIABLE,  WRITTEN_VARIABLE};
  return without(options, COUNT(options), environment);
}

/*
 * Removes the environment variables that describe the user's terminal, login or systemd unit, and
 * sorts the others, so that the server's environment does not depend on how it was started.
 */
static void fix_variables(void) {
  static const char *const of_session[] = {"_",
                                           "COLORTERM",
                                           "COLUMNS",
                                           "INVOCATION_ID",
                                           "JOURNAL_STREAM",
                                           "LINES",
                                           "LS_COLORS",
                                           "OLDPWD",
                                           "SHLVL",
                                           "SSH_CLIENT",
                                           "SSH_CONNECTION",
                                           "SSH_TTY",
                                           "STY",
                                           "SUDO_COMMAND",
                                           "SYSTEMD_EXEC_PID",
                                           "TERM",
                                           "TMUX",
                                           "TMUX_PANE",
                                           "WINDOWID",
                                           "XDG_SESSION_CLASS",
                                           "XDG_SESSION_ID",
                                           "XDG_SESSION_TYPE"};
  for (char **each = without(of_session, COUNT(of_session), variables); *each; each++) {
    char *setting = *each;
    char **place = each;
    for (; place > variables && strcmp(place[-1], setting) > 0; place--) place[0] = place[-1];
    *place = setting;
  }
}

static int value_bytes(const char *name) {
  const char *value = variable(variables, name);
  return value ? strnlen(value, STACK_UNIT / 2) : 0;
}

static size_t count_of(char *const strings[]) {
  size_t count = 0;
  while (strings && strings[count]) count++;
  return count;
}

static size_t stack_bytes(char *const strings[]) {
  size_t bytes = 0;
  for (char *const *each = strings; each && *each; each++) bytes += strlen(*each) + 1 + sizeof each;
  return bytes;
}

char **inside_environment(char *const arguments[], char *const environment[], bool is_first) {
  char **end = preloading(real_path(WORLD_LIBRARY), environment);
  if (is_first) without_options(variables);
  for (; *end; end++) {
    if (is_first && has_name(*end, "SERVER_DIR")) *end = "SERVER_DIR=" WORLD_FILES;
    if (is_first && has_name(*end, "TMPDIR")) *end = "TMPDIR=" WORLD_TEMPORARY;
  }
  if (is_first && !variable(variables, "TMPDIR")) *end++ = "TMPDIR=" WORLD_TEMPORARY;
  *end = NULL;
  if (is_first && has(FIXED_ENVIRONMENT)) fix_variables();
  end = variables + count_of(variables);
  /* The hosts' names have different lengths. The padding gives the stack one address anyway. */
  size_t bytes = stack_bytes(arguments) + stack_bytes(variables);
  int spare = STACK_UNIT - bytes % STACK_UNIT;
  if (has(FIXED_ADDRESSES)) {
    /*
     * Linux aligns the pointer arrays argv and envp together to 16 bytes. So the size calculation
     * rounds the number of pointers to an even number, to predict the stack's address.
     */
    bytes -= (count_of(arguments) + count_of(variables)) % 2 * sizeof(char *);
    int of_host = value_bytes("HOST_NAME") + value_bytes("HOST_ADDRESS");
    spare = WIDE_STACK_UNIT - (bytes - of_host) % WIDE_STACK_UNIT + STACK_UNIT - of_host;
  }
  unsigned state = server->is_translated ? server->state_id + 1U : 0;
  format_text(padding, sizeof padding, INSIDE_VARIABLE "=%0*u", spare + ID_DIGITS, state);
  end[0] = padding;
  end[1] = NULL;
  return variables;
}
