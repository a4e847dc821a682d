/* Random bytes, which come from the log's secret seed. */
#include <dlfcn.h>
#include <sys/auxv.h>
#include <sys/random.h>

#include "calls.h"

static uint32_t rotated(uint32_t word, int bits) {
  return word << bits | word >> (32 - bits);
}

static void quarter_round(uint32_t *x, int a, int b, int c, int d) {
  x[a] += x[b];
  x[d] = rotated(x[d] ^ x[a], 16);
  x[c] += x[d];
  x[b] = rotated(x[b] ^ x[c], 12);
  x[a] += x[b];
  x[d] = rotated(x[d] ^ x[a], 8);
  x[c] += x[d];
  x[b] = rotated(x[b] ^ x[c], 7);
}

/* ChaCha20 (RFC 8439). Its key is the seed twice, and its nonce names the step. */
static void next_block(void) {
  uint32_t in[16], x[16];
  memcpy(in, "expand 32-byte k", 16);
  memcpy(in + 4, server->step.seed, 16);
  memcpy(in + 8, server->step.seed, 16);
  in[12] = server->random.blocks++;
  in[13] = server->is_starting; /* A start has the number of the step before it. */
  memcpy(in + 14, &server->step.number, 8);
  memcpy(x, in, sizeof x);
  for (int round = 0; round < 20; round++) {
    int slant = round % 2;
    for (int i = 0; i < 4; i++) {
      quarter_round(x, i, 4 + (i + slant) % 4, 8 + (i + 2 * slant) % 4, 12 + (i + 3 * slant) % 4);
    }
  }
  for (int i = 0; i < 16; i++) x[i] += in[i];
  memcpy(server->random.block, x, sizeof x);
  server->random.left = sizeof x;
}

/* Each step has bytes of its own, so a host that was loaded or asked from outside draws the same.
 */
void begin_random_bytes(void) {
  server->random.blocks = 0;
  server->random.left = 0;
}

/* A program that is left alone gets the kernel's bytes. */
void draw(void *to, size_t count) {
  uint8_t *bytes = to;
  while (count > 0) {
    long got = 1;
    if (server) {
      if (!server->random.left) next_block();
      *bytes = server->random.block[sizeof server->random.block - server->random.left--];
    } else {
      got = KERNEL(getrandom, bytes, count);
      got = got == -EINTR ? 0 : must(got, "get random bytes");
    }
    bytes += got;
    count -= got;
  }
}

/* The kernel gives each program 16 random bytes. The C library has copied what it needs of them. */
void seed_program(void) {
  void *bytes = (void *)getauxval(AT_RANDOM);
  if (bytes) draw(bytes, 16);
}

long on_getrandom(void *bytes, size_t count, unsigned flags) {
  long error = KERNEL(getrandom, NULL, 0, flags);
  if (error) return error;
  if (count && !bytes) return -EFAULT;
  draw(bytes, count);
  return count;
}

/* ------------------------------------------------------------------- the libraries' generators */

/* C++'s std::random_device, which would ask the processor. */
OVERRIDE(uint32_t, _ZNSt13random_device9_M_getvalEv, void) {
  uint32_t word;
  draw(&word, sizeof word);
  return word;
}

/*
 * The generators of GnuTLS and OpenSSL keep a state that --load does not restore, so they are
 * replaced.
 */
OVERRIDE(int, gnutls_rnd, int level, void *bytes, size_t count) {
  (void)level;
  draw(bytes, count);
  return 0;
}

static int draw_for_openssl(unsigned char *bytes, int count) {
  if (count >= 0) draw(bytes, count);
  return count >= 0;
}

static int succeed(void) {
  return 1;
}

/* OpenSSL's RAND_METHOD: seed, bytes, cleanup, add, pseudorand and status. */
static const void *const OPENSSL_METHOD[] = {succeed, draw_for_openssl, NULL,
                                             succeed, draw_for_openssl, succeed};

/* The method also serves the calls within OpenSSL, which no override reaches. */
__attribute__((weak, visibility("default"))) int RAND_set_rand_method(const void *method);

/* An OpenSSL that dlopen has loaded is found through the first library that asks it for bytes. */
static void replace_loaded_openssl(const void *caller) {
  static bool is_replaced;
  Dl_info place;
  if (!server || RAND_set_rand_method || is_replaced || !dladdr(caller, &place)) return;
  is_replaced = true;
  void *library = dlopen(place.dli_fname, RTLD_LAZY | RTLD_NOLOAD);
  if (!library) return;
  int (*set_method)(const void *) = dlsym(library, "RAND_set_rand_method");
  if (set_method) set_method(OPENSSL_METHOD);
  dlclose(library);
}

OVERRIDE(int, RAND_bytes, unsigned char *bytes, int count) {
  replace_loaded_openssl(__builtin_return_address(0));
  return draw_for_openssl(bytes, count);
}

OVERRIDE(int, RAND_bytes_ex, void *context, unsigned char *bytes, size_t count) {
  (void)context;
  replace_loaded_openssl(__builtin_return_address(0));
  draw(bytes, count);
  return 1;
}

/*
 * The C library derives a temporary name from an address on the stack, which depends on the kernel.
 * Replaces the XXXXXX before the suffix; false if the name has none.
 */
static bool draw_name(char *name, int suffix, char **mark) {
  static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
  uint8_t bytes[6];
  if (!*mark) {
    if (suffix < 0 || strlen(name) < sizeof bytes + suffix) return false;
    *mark = name + strlen(name) - suffix - sizeof bytes;
    if (strspn(*mark, "X") < sizeof bytes) return false;
  }
  draw(bytes, sizeof bytes);
  for (size_t i = 0; i < sizeof bytes; i++) (*mark)[i] = letters[bytes[i] % strlen(letters)];
  return true;
}

/* Makes a folder if `flags` is O_DIRECTORY. These calls are the server's own, and are trapped. */
static int make_temporary(char *name, int suffix, int flags) {
  for (char *mark = NULL; draw_name(name, suffix, &mark);) {
    int result = flags == O_DIRECTORY
                     ? mkdir(name, 0700)
                     : open(name, (flags & ~O_ACCMODE) | O_RDWR | O_CREAT | O_EXCL, 0600);
    if (result >= 0 || errno != EEXIST) return result;
  }
  errno = EINVAL;
  return -1;
}

/* An older revision needs the former stack, so the compiler must make its call a jump. */
#define TEMPORARY(type, function, parameters, drawn, ...)                            \
  OVERRIDE(type, function, UNWRAPPED parameters) {                                   \
    if (server && has(DRAWN_NAMES)) return drawn;                                    \
    return ((__typeof__(own_##function) *)dlsym(RTLD_NEXT, #function))(__VA_ARGS__); \
  }
#define UNWRAPPED(...) __VA_ARGS__

#define TEMPORARY_FILE(function, ...) \
  TEMPORARY(int, function, __VA_ARGS__) TEMPORARY(int, function##64, __VA_ARGS__)

TEMPORARY_FILE(mkstemp, (char *name), make_temporary(name, 0, 0), name)
TEMPORARY_FILE(mkostemp, (char *name, int flags), make_temporary(name, 0, flags), name, flags)
TEMPORARY_FILE(mkstemps, (char *name, int suffix), make_temporary(name, suffix, 0), name, suffix)
TEMPORARY_FILE(mkostemps, (char *name, int suffix, int flags), make_temporary(name, suffix, flags),
               name, suffix, flags)
TEMPORARY(char *, mkdtemp, (char *name), make_temporary(name, 0, O_DIRECTORY) ? NULL : name, name)

typedef int start_main(void *, int, char **, void *, void *, void *, void *);

/* The first place at which all libraries are ready, and the program's own code has not run. */
OVERRIDE(int, __libc_start_main, void *main_function, int count, char **arguments, void *init,
         void *fini, void *loader_fini, void *stack_end) {
  start_main *next = (start_main *)dlsym(RTLD_NEXT, "__libc_start_main");
  if (server && RAND_set_rand_method) RAND_set_rand_method(OPENSSL_METHOD);
  return next(main_function, count, arguments, init, fini, loader_fini, stack_end);
}
