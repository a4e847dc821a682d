/*
 * This file loads statically linked programs, which ignore LD_PRELOAD. execve runs the preloaded
 * library itself instead, with the program's arguments and environment. The library starts to
 * intercept system calls, maps the program into memory as the kernel would, and jumps to it.
 */
#include <elf.h>
#include <sys/mman.h>
#include <sys/prctl.h>

#include "paths.h"
#include "piped.h"

enum { PAGE = 4096, PARTS_MAX = 256 };

#define LOADING "load a static program"

/*
 * An .interp section names the dynamic loader. With that section and an entry point, execve can run
 * the preloaded library as a program.
 */
__attribute__((section(".interp"), used)) static const char INTERPRETER[] =
    "/lib64/ld-linux-x86-64.so.2";

__attribute__((force_align_arg_pointer)) _Noreturn void run_without_program(void) {
  say("this file is the library for deterministic mode, and works only through LD_PRELOAD");
  end_process(1);
}

struct image {
  int fd;
  Elf64_Ehdr header;
  Elf64_Phdr parts[PARTS_MAX];
  uintptr_t base; /* the load offset, which is added to each address in the ELF file */
};

#define EACH_LOADED(each, image)                                                                   \
  for (const Elf64_Phdr *each = image->parts; each < image->parts + image->header.e_phnum; each++) \
    if (each->p_type == PT_LOAD)

static void read_fully(int fd, void *to, size_t bytes, off_t at) {
  if (must(KERNEL(pread64, fd, to, bytes, at), LOADING) != (long)bytes) must(-ENOEXEC, LOADING);
}

/* Reserves one address range for all ELF segments of the program, and returns the load base. */
static uintptr_t reserve(const struct image *image) {
  uintptr_t first = UINTPTR_MAX, end = 0;
  EACH_LOADED(each, image) {
    first = MIN(first, each->p_vaddr & -PAGE);
    end = MAX(end, each->p_vaddr + each->p_memsz);
  }
  bool is_fixed = image->header.e_type == ET_EXEC;
  int flags = MAP_PRIVATE | MAP_ANONYMOUS | (is_fixed ? MAP_FIXED_NOREPLACE : 0);
  long address = KERNEL(mmap, is_fixed ? first : 0, end - first, PROT_NONE, flags, -1);
  return must(address, LOADING) - first;
}

/* Maps one ELF segment. Memory beyond the segment's bytes in the file holds zeros. */
static void map_part(const struct image *image, const Elf64_Phdr *part) {
  int rights = (part->p_flags & PF_R ? PROT_READ : 0) | (part->p_flags & PF_W ? PROT_WRITE : 0) |
               (part->p_flags & PF_X ? PROT_EXEC : 0);
  uintptr_t begin = image->base + part->p_vaddr, lead = begin % PAGE;
  uintptr_t zeros = begin + part->p_filesz;
  if (has(STATIC_IN_MEMORY)) {
    /* Only execve can make Linux refuse writes to a running program's file. */
    must(KERNEL(mprotect, begin - lead, lead + part->p_memsz, PROT_READ | PROT_WRITE), LOADING);
    read_fully(image->fd, (void *)begin, part->p_filesz, part->p_offset);
  }
  must(KERNEL(mprotect, begin - lead, lead + part->p_memsz, rights), LOADING);
  if (has(STATIC_IN_MEMORY) || !part->p_filesz) return;
  must(KERNEL(mmap, begin - lead, lead + part->p_filesz, rights, MAP_PRIVATE | MAP_FIXED, image->fd,
              part->p_offset - lead),
       LOADING);
  if (part->p_memsz > part->p_filesz && rights & PROT_WRITE)
    memset((void *)zeros, 0, -zeros % PAGE);
}

static uintptr_t address_of_parts(const struct image *image) {
  EACH_LOADED(each, image) {
    uintptr_t offset = image->header.e_phoff - each->p_offset;
    if (offset < each->p_filesz) return image->base + each->p_vaddr + offset;
  }
  return 0;
}

/*
 * Rewrites the ELF auxiliary vector (see getauxval(3)) to describe the statically linked program
 * that is about to start. The kernel filled the vector in for the preloaded library, which execve
 * ran instead. The vector lies on the stack after the environment's pointers.
 */
static void describe(const struct image *image, const char *name, char **environment) {
  while (*environment) environment++;
  for (Elf64_auxv_t *each = (Elf64_auxv_t *)(environment + 1); each->a_type != AT_NULL; each++) {
    uint64_t *value = &each->a_un.a_val;
    if (each->a_type == AT_PHDR) *value = address_of_parts(image);
    if (each->a_type == AT_PHNUM) *value = image->header.e_phnum;
    if (each->a_type == AT_ENTRY) *value = image->base + image->header.e_entry;
    if (each->a_type == AT_BASE) *value = 0;
    if (each->a_type == AT_EXECFN) *value = (uintptr_t)name;
  }
}

static void load(struct image *image) {
  Elf64_Ehdr *header = &image->header;
  read_fully(image->fd, header, sizeof *header, 0);
  if (header->e_phnum > PARTS_MAX) must(-ENOEXEC, LOADING);
  read_fully(image->fd, image->parts, header->e_phnum * sizeof *image->parts, header->e_phoff);
  image->base = reserve(image);
  EACH_LOADED(each, image) map_part(image, each);
}

void run_static_program(char **arguments, char **environment) {
  static char name[PATH_MAX];
  struct process *process = ME->process;
  struct image image = {.fd = process->program_fd};
  process->loads_static = false;
  load(&image);
  if (!find_path_of(image.fd, process->static_program)) must(-ENOENT, "read /proc");
  if (server->is_piped && server->is_starting) note_source(image.fd);
  KERNEL(close, image.fd);
  describe(&image, strcpy(name, process->started_as), environment);
  const char *slash = strrchr(name, '/');
  must(KERNEL(prctl, PR_SET_NAME, slash ? slash + 1 : name), "name a process");
  keep_thread_pointer();
  enter_program(image.base + image.header.e_entry, arguments - 1);
}

const char *static_program_at(const char *link) {
  if (!below("/proc", link) || !strstr(link, "/exe")) return NULL;
  bool is_own = strcmp(link, "/proc/self/exe") == 0 || strcmp(link, "/proc/thread-self/exe") == 0;
  EACH_PROCESS (each) {
    char by_id[32];
    if (!each->static_program[0] || each->is_outsider) continue;
    format_text(by_id, sizeof by_id, "/proc/%d/exe", each->id);
    if (is_own ? each == ME->process : strcmp(link, by_id) == 0) return each->static_program;
  }
  return NULL;
}
