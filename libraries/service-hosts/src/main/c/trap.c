/*
 * Catches every system call of the server, also those that the C library makes inside its own
 * functions. Linux's syscall user dispatch turns each into a SIGSYS, unless it comes from the few
 * instructions below. This file has all that depends on x86-64's registers and instructions.
 */
#include <elf.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/prctl.h>

#include "calls.h"
#include "scheduler.h"

#ifndef __x86_64__
#error "this library is for x86-64"
#endif

enum { USER_DISPATCH = 2, SYSCALL_BYTES = 2, RED_ZONE = 128 };

/*
 * start_clone is clone(2) with a sixth argument, which the child gives to begin_thread. The child's
 * stack holds a signal frame, from which it then takes its registers.
 *
 * Unwinders know a signal frame by the exact bytes of return_from_signal.
 */
__asm__(
    ".text\n"
    ".globl untrapped_begin, untrapped_end, system_call, start_clone, return_from_signal\n"
    ".hidden untrapped_begin, untrapped_end, system_call, start_clone, return_from_signal\n"
    "untrapped_begin:\n"
    "system_call:\n"
    "  .cfi_startproc\n"
    "  mov %rdi, %rax\n"
    "  mov %rsi, %rdi\n"
    "  mov %rdx, %rsi\n"
    "  mov %rcx, %rdx\n"
    "  mov %r8, %r10\n"
    "  mov %r9, %r8\n"
    "  mov 8(%rsp), %r9\n"
    "  syscall\n"
    "  ret\n"
    "  .cfi_endproc\n"
    "start_clone:\n"
    "  mov %rcx, %r10\n"
    "  mov $56, %eax\n"
    "  syscall\n"
    "  test %eax, %eax\n"
    "  jz 1f\n"
    "  ret\n"
    "1:\n"
    "  mov %r9, %rdi\n"
    "  call begin_thread\n"
    "return_from_signal:\n"
    "  movq $15, %rax\n"
    "  syscall\n"
    "  ud2\n"
    ".globl change_signal_stack, enter_program\n"
    ".hidden change_signal_stack, enter_program\n"
    "change_signal_stack:\n"
    "  xchg %rdx, %rsp\n"
    "  mov $131, %eax\n"
    "  syscall\n"
    "  mov %rdx, %rsp\n"
    "  ret\n"
    "untrapped_end:\n"
    "enter_program:\n"
    "  mov %rsi, %rsp\n"
    "  xor %edx, %edx\n"
    "  xor %ebp, %ebp\n"
    "  jmp *%rdi\n");

extern const char untrapped_begin[], untrapped_end[];
long start_clone(long flags, void *stack, int *parent_id, int *child_id, long tls,
                 struct thread *thread);

char *callers_stack(void) {
  return (char *)ME->call->context->uc_mcontext.gregs[REG_RSP];
}

signal_set *mask_of(ucontext_t *context) {
  return (signal_set *)&context->uc_sigmask;
}

/* ------------------------------------------------------------------------------- system calls */

void on_system_call(int number, siginfo_t *details, void *context) {
  greg_t *registers = ((ucontext_t *)context)->uc_mcontext.gregs;
  if (details->si_code != USER_DISPATCH) {
    set_signal_mask(*mask_of(context));
    run_hidden_action(number, details, context);
    return;
  }
  if (details->si_syscall == SYS_rt_sigreturn) {
    registers[REG_RIP] = (greg_t)return_from_signal;
    return;
  }
  struct call call = {.number = details->si_syscall,
                      .arguments = {registers[REG_RDI], registers[REG_RSI], registers[REG_RDX],
                                    registers[REG_R10], registers[REG_R8], registers[REG_R9]},
                      .context = context};
  long result = answer_call(&call);
  if (result == -RESTART) registers[REG_RIP] -= SYSCALL_BYTES;
  registers[REG_RAX] = result == -RESTART ? call.number : result;
}

void trap_calls_of_thread(void) {
  must(KERNEL(prctl, PR_SET_SYSCALL_USER_DISPATCH, PR_SYS_DISPATCH_ON, untrapped_begin,
              untrapped_end - untrapped_begin, &server->selector),
       "trap system calls, which needs Linux 5.11");
}

/* The size of the floating-point state stands in its last reserved words, behind a mark. */
static size_t floating_point_bytes(const struct _libc_fpstate *state) {
  const struct _fpx_sw_bytes *extension = (const struct _fpx_sw_bytes *)(state + 1) - 1;
  return extension->magic1 == FP_XSTATE_MAGIC1 ? extension->extended_size : sizeof *state;
}

long clone_onto_stack(long flags, char *stack, int *parent_id, int *child_id, long tls,
                      struct thread *thread) {
  const ucontext_t *own = ME->call->context;
  size_t state_bytes = floating_point_bytes(own->uc_mcontext.fpregs);
  char *state = (char *)((uintptr_t)(stack - RED_ZONE - state_bytes) & -64UL);
  ucontext_t *frame = (ucontext_t *)((uintptr_t)(state - sizeof *frame) & -16UL);
  memcpy(state, own->uc_mcontext.fpregs, state_bytes);
  memcpy(frame, own, offsetof(ucontext_t, uc_sigmask) + sizeof(signal_set));
  frame->uc_mcontext.fpregs = (struct _libc_fpstate *)state;
  frame->uc_mcontext.gregs[REG_RSP] = (greg_t)stack;
  frame->uc_mcontext.gregs[REG_RAX] = 0;
  frame->uc_stack = (stack_t){.ss_flags = SS_DISABLE};
  return start_clone(flags, frame, parent_id, child_id, tls, thread);
}

static const Elf64_Phdr *program_headers(const Elf64_Ehdr *image) {
  return (const Elf64_Phdr *)((const char *)image + image->e_phoff);
}

bool is_call_of_loader(void) {
  const Elf64_Ehdr *loader = (const Elf64_Ehdr *)getauxval(AT_BASE);
  uintptr_t offset = ME->call->context->uc_mcontext.gregs[REG_RIP] - (uintptr_t)loader;
  for (int i = 0; loader && i < loader->e_phnum; i++) {
    const Elf64_Phdr *part = &program_headers(loader)[i];
    if (part->p_type == PT_LOAD && offset - part->p_vaddr < part->p_memsz) return true;
  }
  return false;
}

/* -------------------------------------------------------------------------- the other clocks */

void trap_time_stamps(bool is_on) {
  must(KERNEL(prctl, PR_SET_TSC, is_on ? PR_TSC_SIGSEGV : PR_TSC_ENABLE), "trap RDTSC");
}

/* The length of the instruction if it is RDTSC or RDTSCP, and otherwise 0. */
static int time_stamp_bytes(const uint8_t *code) {
  if (code[0] != 0x0f) return 0;
  if (code[1] == 0x31) return 2;
  return code[1] == 0x01 && code[2] == 0xf9 ? 3 : 0;
}

/* The processor's counter shows the log's time in nanoseconds, and never the same value twice. */
void on_fault(int number, siginfo_t *details, void *context) {
  greg_t *registers = ((ucontext_t *)context)->uc_mcontext.gregs;
  int bytes = details->si_code == SI_KERNEL ? time_stamp_bytes((uint8_t *)registers[REG_RIP]) : 0;
  if (!bytes) {
    run_hidden_action(number, details, context);
    return;
  }
  ns now = read_clock();
  server->cycles = MAX(now, server->cycles + 1);
  registers[REG_RAX] = (uint32_t)server->cycles;
  registers[REG_RDX] = server->cycles >> 32;
  if (bytes == 3) registers[REG_RCX] = 0;
  registers[REG_RIP] += bytes;
}

/* Some kernels seal the vDSO's protection, and others forbid writing through /proc. */
static void write_to_vdso(uint8_t *code, const uint8_t *bytes, size_t count) {
  long memory = KERNEL(open, "/proc/self/mem", O_WRONLY);
  long written = KERNEL(pwrite64, memory, bytes, count, code);
  KERNEL(close, memory);
  if (written == (long)count) return;
  const Elf64_Ehdr *image = (const Elf64_Ehdr *)getauxval(AT_SYSINFO_EHDR);
  size_t size = image->e_shoff + image->e_shnum * sizeof(Elf64_Shdr);
  must(KERNEL(mprotect, image, size, PROT_READ | PROT_WRITE), "change the vDSO");
  memcpy(code, bytes, count);
  must(KERNEL(mprotect, image, size, PROT_READ | PROT_EXEC), "change the vDSO");
}

/*
 * Overwrites a vDSO function such as clock_gettime with code that makes the real system call, which
 * the preloaded library can intercept. The new code must fit into 16 bytes.
 */
static void replace_function(const char *name, uint8_t *code) {
  static const struct {
    const char *name;
    uint32_t number;
  } calls[] = {{"__vdso_clock_gettime", SYS_clock_gettime},
               {"__vdso_gettimeofday", SYS_gettimeofday},
               {"__vdso_time", SYS_time},
               {"__vdso_getcpu", SYS_getcpu},
               {"__vdso_getrandom", SYS_getrandom}};
  for (size_t i = 0; i < COUNT(calls); i++) {
    if (strcmp(name, calls[i].name) != 0) continue;
    /* mov $number, %eax; syscall; ret */
    uint8_t call[] = {0xb8, 0, 0, 0, 0, 0x0f, 0x05, 0xc3};
    memcpy(call + 1, &calls[i].number, sizeof calls[i].number);
    if (calls[i].number == SYS_getrandom) {
      /*
       * glibc calls the vDSO's getrandom with a fifth argument of -1 to query its parameters. This
       * machine code makes that query fail through invalid flags, so that glibc uses the system
       * call instead: inc %r8; jnz 1f; not %edx; 1:
       */
      static const uint8_t fail_query[] = {0x49, 0xff, 0xc0, 0x75, 0x02, 0xf7, 0xd2};
      write_to_vdso(code, fail_query, sizeof fail_query);
      code += sizeof fail_query;
    }
    write_to_vdso(code, call, sizeof call);
  }
}

/* The vDSO reads the clock without a system call, also for the C library's own functions. */
void trap_vdso(void) {
  uint8_t *image = (uint8_t *)getauxval(AT_SYSINFO_EHDR);
  if (!image) return;
  const Elf64_Ehdr *header = (const Elf64_Ehdr *)image;
  const Elf64_Shdr *sections = (const Elf64_Shdr *)(image + header->e_shoff);
  for (const Elf64_Shdr *table = sections; table < sections + header->e_shnum; table++) {
    if (table->sh_type != SHT_DYNSYM) continue;
    const char *names = (const char *)image + sections[table->sh_link].sh_offset;
    const Elf64_Sym *symbols = (const Elf64_Sym *)(image + table->sh_offset);
    for (size_t i = 0; i < table->sh_size / sizeof *symbols; i++) {
      replace_function(names + symbols[i].st_name, image + symbols[i].st_value);
    }
  }
}

void begin_trapping(void) {
  trap_vdso();
  hide_processor_number();
  take_library_signals();
  trap_time_stamps(true);
  trap_calls_of_thread();
}
