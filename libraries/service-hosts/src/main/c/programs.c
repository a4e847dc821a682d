/* execve: takes the library along into each program that the server runs. */
#include <elf.h>
#include <sys/shm.h>
#include <sys/stat.h>

#include "bypass.h"
#include "calls.h"
#include "paths.h"
#include "piped.h"
#include "scheduler.h"

/* Linux reads at most this many bytes of a script's #! line. */
enum { INTERPRETERS_MAX = 4, LINE_BYTES = 256, SCRIPT_WORDS_MAX = 4096 };

static const char IS_STATIC[] = "is linked statically";

/*
 * The interpreters of the script that the server is about to execute: the program on the script's
 * #! line, then that program's interpreter if it is a script too, and so on up to a binary.
 */
static struct interpreter {
  char path[LINE_BYTES];
  char *option; /* the interpreter's argument on the #! line; may be empty */
} interpreters[INTERPRETERS_MAX + 1];
static int interpreter_count;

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

/*
 * Returns an error text if a program is linked dynamically with musl, and otherwise null. The
 * preloaded library needs glibc, so it cannot be loaded into such a program.
 */
static const char *obstacle_in_loader(int fd, const Elf64_Phdr *name) {
  char path[LINE_BYTES] = "";
  if (!server || !has(STATIC_AND_GO)) return NULL;
  KERNEL(pread64, fd, path, MIN(name->p_filesz, sizeof path - 1), name->p_offset);
  return strstr(path, "/ld-musl-") ? "is linked dynamically with musl" : NULL;
}

static const char *obstacle_in_elf(int fd, const char *bytes, size_t length) {
  Elf64_Ehdr header;
  if (length < sizeof header || memcmp(bytes, ELFMAG, SELFMAG) != 0) return NULL;
  memcpy(&header, bytes, sizeof header);
  if (header.e_ident[EI_CLASS] != ELFCLASS64) return "is no 64-bit program";
  if (header.e_machine != EM_X86_64) return "is no program for x86-64";
  if (header.e_type != ET_EXEC && header.e_type != ET_DYN) return NULL;
  bool refuses_go = server && !has(STATIC_AND_GO);
  if (refuses_go && header.e_shoff && has_sections_of_go(fd, &header)) return "is written in Go";
  for (size_t i = 0; i < header.e_phnum; i++) {
    Elf64_Phdr part;
    size_t at = header.e_phoff + i * sizeof part;
    if (at > length - sizeof part) return NULL;
    memcpy(&part, bytes + at, sizeof part);
    if (part.p_type == PT_INTERP) return obstacle_in_loader(fd, &part);
  }
  return IS_STATIC;
}

/* The loader ignores LD_PRELOAD in a program that changes the user or the group. */
static bool changes_user(const struct stat *file) {
  long user = file->st_mode & S_ISUID ? file->st_uid : KERNEL(geteuid);
  long group = file->st_mode & S_ISGID ? file->st_gid : KERNEL(getegid);
  return user != KERNEL(getuid) || group != KERNEL(getgid);
}

static void read_interpreter(struct interpreter *to, const char *line) {
  line += strspn(line, " \t");
  int length = strcspn(line, "\n");
  while (length > 0 && strchr(" \t", line[length - 1])) length--;
  format_text(to->path, sizeof to->path, "%.*s", length, line);
  char *end = to->path + strcspn(to->path, " \t");
  to->option = end + strspn(end, " \t");
  *end = '\0';
}

/* A script is as reachable as its interpreter, which may be a script too. */
const char *obstacle(int folder, const char *path) {
  static char bytes[8192];
  for (interpreter_count = 0; interpreter_count <= INTERPRETERS_MAX; interpreter_count++) {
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
    read_interpreter(&interpreters[interpreter_count], bytes + 2);
    folder = AT_FDCWD;
    path = interpreters[interpreter_count].path;
  }
  return NULL;
}

ino_t program_of(const struct process *process) {
  char link[32];
  struct stat file = {0};
  format_text(link, sizeof link, "/proc/%d/exe", process->id);
  KERNEL(stat, link, &file);
  return file.st_ino;
}

/* Executes a new program in the calling process. Like execve, returns only after an error. */
static long replace_program(int folder, const char *path, char *const arguments[],
                            char *const environment[], int flags, bool is_unreachable) {
  struct process *process = ME->process;
  process->mask_after_loading = ME->call->mask;
  process->former_program = program_of(process);
  process->is_unreachable = is_unreachable;
  process->is_loading = true;
  /* The loader reads the processor's counter, and nobody unblocks an outsider's signals. */
  trap_time_stamps(false);
  signal_set mask = set_signal_mask(is_unreachable ? ME->call->mask : ALL_SIGNALS);
  long error = KERNEL(execveat, folder, path, arguments, environment, flags);
  set_signal_mask(mask);
  trap_time_stamps(true);
  process->is_loading = false;
  return error;
}

/*
 * Builds the argv with which Linux would run a script: the #! interpreters with their options, the
 * script's path, and the script's arguments. Returns null if there are too many arguments.
 */
static char **script_arguments(const char *script, char *const arguments[]) {
  static char *words[SCRIPT_WORDS_MAX];
  size_t count = 0;
  for (int i = interpreter_count - 1; i >= 0; i--) {
    words[count++] = interpreters[i].path;
    if (*interpreters[i].option) words[count++] = interpreters[i].option;
  }
  words[count++] = (char *)script;
  for (char *const *each = arguments; each && each[0] && each[1]; each++) {
    if (count == COUNT(words) - 1) return NULL;
    words[count++] = each[1];
  }
  words[count] = NULL;
  return words;
}

/*
 * Executes a statically linked program. Such a program ignores LD_PRELOAD, so execve runs the
 * preloaded library itself, which then loads the program (see loader.c).
 */
static long replace_by_static(int folder, const char *path, char *const arguments[],
                              char *const environment[]) {
  struct process *process = ME->process;
  long error = KERNEL(faccessat2, folder, path, X_OK, AT_EACCESS);
  format_text(process->started_as, PATH_MAX, "%s", path);
  show_path(process->started_as);
  for (int i = 0; i < interpreter_count && !error; i++) {
    folder = AT_FDCWD;
    path = interpreters[i].path;
    error = KERNEL(faccessat2, folder, path, X_OK, AT_EACCESS);
  }
  if (error) return error;
  if (interpreter_count > 0) arguments = script_arguments(process->started_as, arguments);
  if (interpreter_count > 0 && !arguments) return refuse("so many arguments of a script", E2BIG);
  must(KERNEL(access, real_path(WORLD_LIBRARY), X_OK),
       "execute the library, to load a static program");
  process->program_fd = KERNEL(openat, folder, path, O_RDONLY);
  if (process->program_fd < 0) return process->program_fd;
  environment = inside_environment(arguments, environment, false);
  process->loads_static = true;
  error = replace_program(AT_FDCWD, real_path(WORLD_LIBRARY), arguments, environment, 0, false);
  process->loads_static = false;
  KERNEL(close, process->program_fd);
  return error;
}

long on_execveat(int folder, const char *path, char *const arguments[], char *const environment[],
                 int flags) {
  if (!path) return -EFAULT;
  unpark_process(ME->process);
  char link[32];
  format_text(link, sizeof link, "/proc/self/fd/%d", folder);
  const char *name = !*path && flags & AT_EMPTY_PATH ? link : path;
  const char *why = obstacle(folder, name);
  for (int i = 0; i < interpreter_count; i++) {
    outside_file(AT_FDCWD, interpreters[i].path, FOLLOWS | RUNS);
  }
  bool needs_loader = why == IS_STATIC && has(STATIC_AND_GO);
  if ((!why || needs_loader) && KERNEL(access, real_path(WORLD_LIBRARY), R_OK) < 0) {
    why = "runs in another root folder";
  } else if (needs_loader) {
    return replace_by_static(folder, name, arguments, environment);
  }
  if (why && !server->was_bound) {
    format_text(server->unreached, sizeof server->unreached, "%.200s: it %s", name, why);
    say("cannot reach %s", server->unreached);
  }
  if (why && server->was_bound) say_once("%s runs outside the order: it %s", name, why);
  if (!why) environment = inside_environment(arguments, environment, false);
  return replace_program(folder, path, arguments, environment, flags, why != NULL);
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
    if (each != self && each->process == process) forget_thread(each);
  }
  self->id = process->id;
  show_id_to_thread();
  self->call_number = -1;
  self->hidden_mask = process->mask_after_loading & LIBRARY_SIGNALS;
  memset(process->descriptors, 0, sizeof process->descriptors);
  process->static_program[0] = '\0';
  process->has_port = process == server->binder;
  release_parent(process);
  forget_timers_at_exec();
  forget_readers(process, 0, UINT_MAX);
  seed_program();
  begin_trapping();
  process->is_loading = false;
  set_signal_mask(process->mask_after_loading & ~LIBRARY_SIGNALS);
}
