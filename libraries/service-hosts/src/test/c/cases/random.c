/* Random bytes, also in libraries that are loaded late. */

#include <dlfcn.h>
#include <sys/auxv.h>
#include <sys/random.h>

#include "cases.h"

typedef void generator(uint64_t *);

/* A generator must give new bytes at each call, also in a child. */
static void try_generator(const char *name, generator *draw) {
  uint64_t *drawn = shared(4 * sizeof *drawn);
  draw(&drawn[0]);
  draw(&drawn[1]);
  IN_CHILD(child) {
    draw(&drawn[2]);
  }
  MUST(waitpid(child, NULL, 0));
  draw(&drawn[3]);
  bool are_new = true;
  for (int i = 0; i < 4; i++) {
    are_new &= drawn[i] != 0 && drawn[i] != drawn[(i + 1) % 4];
  }
  show(name, "%s", are_new ? "new bytes each time" : "FAILED");
  show_bytes("# drawn", drawn, 4 * sizeof *drawn);
}

#define TRY(draw) try_generator(#draw, draw)

static void by_getrandom(uint64_t *to) {
  MUST(getrandom(to, sizeof *to, 0));
}

static void by_getentropy(uint64_t *to) {
  MUST(getentropy(to, sizeof *to));
}

static void by_system_call(uint64_t *to) {
  MUST(syscall(SYS_getrandom, to, sizeof *to, GRND_RANDOM));
}

CASE(random_calls) {
  TRY(by_getrandom);
  TRY(by_getentropy);
  TRY(by_system_call);
#if __GLIBC_PREREQ(2, 36)
  RAW(arc4random());
  RAW(arc4random_uniform(1000000));
#endif
  SHOW(getrandom(alphabet(), LARGE, GRND_NONBLOCK));
  SHOW(getrandom(alphabet(), 0, 0));
  SHOW(getrandom(alphabet(), 1, 0x100));
  SHOW(syscall(SYS_getrandom, NULL, 1, 0));
}

/* glibc 2.41 draws through this function, which the vDSO has since Linux 6.11. */
static long (*vdso_getrandom)(void *, size_t, unsigned, void *, size_t);

/* With a state of the wrong size, Linux's own function makes the system call. */
static void by_vdso(uint64_t *to) {
  static _Alignas(4096) char state[4096];
  HOLDS((vdso_getrandom ? vdso_getrandom(to, 8, 0, state, 1) : getrandom(to, 8, 0)) == 8);
}

CASE(random_bytes_of_the_vdso) {
  void *vdso = dlopen("linux-vdso.so.1", RTLD_LAZY | RTLD_NOLOAD);
  vdso_getrandom = dlvsym(vdso, "__vdso_getrandom", "LINUX_2.6");
  TRY(by_vdso);
  uint32_t parameters[16] = {0};
  HOLDS(!vdso_getrandom || vdso_getrandom(NULL, 0, 0, parameters, -1) < 0 || parameters[0] > 0);
}

static int device;

static void by_read(uint64_t *to) {
  MUST(read(device, to, sizeof *to));
}

static void by_readv(uint64_t *to) {
  MUST(readv(device, &(struct iovec){to, sizeof *to}, 1));
}

static void by_pread(uint64_t *to) {
  MUST(pread(device, to, sizeof *to, 0));
}

static void by_preadv(uint64_t *to) {
  MUST(preadv(device, &(struct iovec){to, sizeof *to}, 1, 0));
}

static void by_stdio(uint64_t *to) {
  FILE *file = fopen("/dev/random", "r");
  MUST(fread(to, sizeof *to, 1, file));
  fclose(file);
}

CASE(random_devices) {
  device = MUST(open("/dev/urandom", O_RDWR));
  TRY(by_read);
  TRY(by_readv);
  TRY(by_pread);
  TRY(by_preadv);
  TRY(by_stdio);
  struct stat state;
  HOLDS(fstat(device, &state) == 0 && S_ISCHR(state.st_mode));
  await_events(device, POLLIN);
  device = MUST(dup(device));
  TRY(by_read);
  MUST(symlink("/dev/urandom", "link"));
  device = MUST(syscall(SYS_open, "link", O_RDONLY));
  TRY(by_read);
  MUST(unlink("link"));
  device = MUST(openat(open("/dev", O_PATH), "urandom", O_RDONLY));
  TRY(by_read);
}

static void by_uuid(uint64_t *to) {
  int fd = MUST(open("/proc/sys/kernel/random/uuid", O_RDONLY));
  MUST(read(fd, to, sizeof *to));
  close(fd);
}

CASE(random_uuid) {
  TRY(by_uuid);
}

CASE(random_bytes_of_the_loader) {
  show_bytes("# AT_RANDOM", (void *)getauxval(AT_RANDOM), 16);
}

CASE(random_bytes_of_programs) {
  SHOW(system("echo \"# drawn -> $(od -An -N8 -tx8 </dev/urandom) $(mktemp -p . XXXXXX)\""));
}

static void *from_plugin(const char *name) {
  char path[999];
  sprintf(path, "%s.so", program);
  return dlsym(dlopen(path, RTLD_LAZY), name);
}

#define TRY_PLUGIN(name) try_generator(name, (generator *)from_plugin(name))

CASE(generators_of_openssl) {
  TRY_PLUGIN("by_rand_bytes");
  TRY_PLUGIN("by_rand_priv_bytes");
  TRY_PLUGIN("by_rand_bytes_ex");
  TRY_PLUGIN("by_rand_priv_bytes_ex");
  TRY_PLUGIN("by_big_number");
}

CASE(generators_of_gnutls_and_cxx) {
  TRY_PLUGIN("by_gnutls");
  TRY_PLUGIN("by_random_device");
}

EARLY_CASE(keys_of_a_child_from_before_the_bind) {
  TRY_PLUGIN("by_rand_priv_bytes");
  TRY(by_getrandom);
  serve();
}

CASE(plugin_has_the_same_clock) {
  long (*slept_until)(void) = (long (*)(void))from_plugin("slept_until");
  long before = now_ns(CLOCK_REALTIME);
  long seen = slept_until();
  HOLDS(seen >= before + NAP_NS && seen <= now_ns(CLOCK_REALTIME));
  RAW(seen);
}
