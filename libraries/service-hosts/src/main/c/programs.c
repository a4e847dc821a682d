/* execve: takes the library along into each program that the server runs. */
#include <elf.h>
#include <sys/shm.h>
#include <sys/stat.h>

#include "bypass.h"
#include "calls.h"
#include "piped.h"
#include "scheduler.h"

enum { VARIABLES_MAX = 1 << 14, ADDED_MAX = 4, STACK_UNIT = 1024, ID_DIGITS = 10 };

/* Only the thread that has the turn uses these, and a child of vfork can free nothing. */
static char *variables[VARIABLES_MAX];
static char preload[2 * PATH_MAX];
static char padding[sizeof INSIDE_VARIABLE + STACK_UNIT + ID_DIGITS + 1];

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
  size_t length = snprintf(preload, sizeof preload, "LD_PRELOAD=%s", library);
  for (const char *each = former; each && *each && length < sizeof preload;) {
    size_t bytes = strcspn(each, " :");
    if (bytes > 0 && !memmem(each, bytes, "quorate-", strlen("quorate-"))) {
      length += snprintf(preload + length, sizeof preload - length, ":%.*s", (int)bytes, each);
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

static size_t stack_bytes(char *const strings[]) {
  size_t bytes = 0;
  for (char *const *each = strings; each && *each; each++) bytes += strlen(*each) + 1 + sizeof each;
  return bytes;
}

char **inside_environment(char *const arguments[], char *const environment[], bool is_first) {
  char **end = preloading(real_path(WORLD_LIBRARY), environment);
  for (; *end; end++) {
    if (is_first && has_name(*end, "SERVER_DIR")) *end = "SERVER_DIR=" WORLD_FILES;
    if (is_first && has_name(*end, "TMPDIR")) *end = "TMPDIR=" WORLD_TEMPORARY;
  }
  if (is_first && !variable(variables, "TMPDIR")) *end++ = "TMPDIR=" WORLD_TEMPORARY;
  *end = NULL;
  /* The hosts' names have different lengths. The padding gives the stack one address anyway. */
  int spare = STACK_UNIT - (stack_bytes(arguments) + stack_bytes(variables)) % STACK_UNIT;
  unsigned state = server->is_translated ? server->state_id + 1U : 0;
  snprintf(padding, sizeof padding, INSIDE_VARIABLE "=%0*u", spare + ID_DIGITS, state);
  end[0] = padding;
  end[1] = NULL;
  return variables;
}

/* Go's own sections may lie anywhere in the file, so the table of names is searched. */
static bool has_sections_of_go(int fd, const Elf64_Ehdr *header) {
  static const char *const of_go[] = {".note.go.", ".go.buildinfo", ".gopclntab"};
  static char names[4096];
  Elf64_Shdr table = {0};
  KERNEL(pread64, fd, &table, sizeof table, header->e_shoff + header->e_shstrndx * sizeof table);
  long length = KERNEL(pread64, fd, names, MIN(table.sh_size, sizeof names), table.sh_offset);
  for (size_t i = 0; i < COUNT(of_go) && length > 0; i++) {
    if (memmem(names, length, of_go[i], strlen(of_go[i]))) return true;
  }
  return false;
}

static const char *obstacle_in_elf(int fd, const char *bytes, size_t length) {
  Elf64_Ehdr header;
  if (length < sizeof header || memcmp(bytes, ELFMAG, SELFMAG) != 0) return NULL;
  memcpy(&header, bytes, sizeof header);
  if (header.e_ident[EI_CLASS] != ELFCLASS64) return "is no 64-bit program";
  if (header.e_shoff && has_sections_of_go(fd, &header)) return "is written in Go";
  for (size_t i = 0; i < header.e_phnum; i++) {
    Elf64_Phdr part;
    size_t at = header.e_phoff + i * sizeof part;
    if (at > length - sizeof part) return NULL;
    memcpy(&part, bytes + at, sizeof part);
    if (part.p_type == PT_INTERP) return NULL;
  }
  return "is linked statically";
}

/* The loader ignores LD_PRELOAD in a program that changes the user or the group. */
static bool changes_user(const struct stat *file) {
  long user = file->st_mode & S_ISUID ? file->st_uid : KERNEL(geteuid);
  long group = file->st_mode & S_ISGID ? file->st_gid : KERNEL(getegid);
  return user != KERNEL(getuid) || group != KERNEL(getgid);
}

/* A script is as reachable as its interpreter, which may be a script too. */
const char *obstacle(int folder, const char *path) {
  enum { INTERPRETERS_MAX = 4 };
  static char bytes[8192];
  for (int depth = 0; depth <= INTERPRETERS_MAX; depth++) {
    struct stat file;
    if (KERNEL(newfstatat, folder, path, &file) < 0 || !S_ISREG(file.st_mode)) return NULL;
    long fd = KERNEL(openat, folder, path, O_RDONLY | O_CLOEXEC);
    long length = KERNEL(read, fd, bytes, sizeof bytes - 1);
    bool gains_capabilities = KERNEL(getuid) && KERNEL(fgetxattr, fd, "security.capability") > 0;
    const char *in_elf = obstacle_in_elf(fd, bytes, MAX(length, 0));
    KERNEL(close, fd);
    bytes[MAX(length, 0)] = '\0';
    if (strncmp(bytes, "#!", 2) != 0) {
      if (changes_user(&file) || gains_capabilities) {
        return "runs with other rights than its caller";
      }
      return in_elf;
    }
    char *interpreter = bytes + 2 + strspn(bytes + 2, " \t");
    interpreter[strcspn(interpreter, " \t\n")] = '\0';
    folder = AT_FDCWD;
    path = interpreter;
  }
  return NULL;
}

ino_t program_of(const struct process *process) {
  char link[32];
  struct stat file = {0};
  snprintf(link, sizeof link, "/proc/%d/exe", process->id);
  KERNEL(stat, link, &file);
  return file.st_ino;
}

long on_execveat(int folder, const char *path, char *const arguments[], char *const environment[],
                 int flags) {
  struct process *process = ME->process;
  if (!path) return -EFAULT;
  char link[32];
  snprintf(link, sizeof link, "/proc/self/fd/%d", folder);
  const char *name = !*path && flags & AT_EMPTY_PATH ? link : path;
  const char *why = obstacle(folder, name);
  if (!why && KERNEL(access, real_path(WORLD_LIBRARY), R_OK) < 0)
    why = "runs in another root folder";
  if (why && !server->was_bound) {
    snprintf(server->unreached, sizeof server->unreached, "%.200s: it %s", name, why);
    say("cannot reach %s", server->unreached);
  }
  if (why && server->was_bound) say_once("%s runs outside the order: it %s", name, why);
  if (!why) environment = inside_environment(arguments, environment, false);
  process->mask_after_loading = ME->call->mask;
  process->former_program = program_of(process);
  process->is_unreachable = why != NULL;
  process->is_loading = true;
  /* The loader reads the processor's counter, and nobody unblocks an outsider's signals. */
  trap_time_stamps(false);
  signal_set mask = set_signal_mask(why ? ME->call->mask : ALL_SIGNALS);
  long error = KERNEL(execveat, folder, path, arguments, environment, flags);
  set_signal_mask(mask);
  trap_time_stamps(true);
  process->is_loading = false;
  return error;
}

long on_execve(const char *path, char *const arguments[], char *const environment[]) {
  return on_execveat(AT_FDCWD, path, arguments, environment, 0);
}

void rejoin_order(void) {
  struct thread *self = ME;
  struct process *process = self->process;
  /* This program may be an outsider, or an outsider may have started it. */
  if (!process || process->id != KERNEL(getpid) || !process->is_loading ||
      process->is_unreachable) {
    KERNEL(shmdt, server);
    server = NULL;
    return;
  }
  EACH_THREAD (each) {
    if (each != self && each->process == process) each->process = NULL;
  }
  self->id = process->id;
  show_id_to_thread();
  self->call_number = -1;
  self->hidden_mask = process->mask_after_loading & LIBRARY_SIGNALS;
  memset(process->descriptors, 0, sizeof process->descriptors);
  process->has_port = process == server->binder;
  release_parent(process);
  forget_timers_at_exec();
  forget_readers(process, 0, UINT_MAX);
  seed_program();
  begin_trapping();
  process->is_loading = false;
  set_signal_mask(process->mask_after_loading & ~LIBRARY_SIGNALS);
}
