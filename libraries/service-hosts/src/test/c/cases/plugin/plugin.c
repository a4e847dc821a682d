/*
 * A library that cases load with dlopen, and that brings OpenSSL, GnuTLS and C++ with it. It
 * declares their functions itself, so that the tests need none of their headers.
 */

#include "../cases.h"

int RAND_bytes(void *bytes, int count);
int RAND_priv_bytes(void *bytes, int count);
int RAND_bytes_ex(void *context, void *bytes, size_t count, unsigned strength);
int RAND_priv_bytes_ex(void *context, void *bytes, size_t count, unsigned strength);
void *BN_new(void);
int BN_rand(void *number, int bits, int top, int bottom);
unsigned long BN_get_word(const void *number);
int gnutls_rnd(int level, void *bytes, size_t count);

/* Two members of std::random_device. */
void init_device(void *device, const void *token) __asm__(
    "_ZNSt13random_device7_M_initERKNSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEE");
uint32_t draw_from_device(void *device) __asm__("_ZNSt13random_device9_M_getvalEv");

void by_rand_bytes(uint64_t *to) {
  RAND_bytes(to, sizeof *to);
}

void by_rand_priv_bytes(uint64_t *to) {
  RAND_priv_bytes(to, sizeof *to);
}

void by_rand_bytes_ex(uint64_t *to) {
  RAND_bytes_ex(NULL, to, sizeof *to, 0);
}

void by_rand_priv_bytes_ex(uint64_t *to) {
  RAND_priv_bytes_ex(NULL, to, sizeof *to, 0);
}

/* Here OpenSSL calls its generator by itself, as in a handshake. */
void by_big_number(uint64_t *to) {
  void *number = BN_new();
  BN_rand(number, 64, -1, 0);
  *to = BN_get_word(number);
}

void by_gnutls(uint64_t *to) {
  gnutls_rnd(2, to, sizeof *to);
}

void by_random_device(uint64_t *to) {
  static long device[1000];
  struct {
    const char *text;
    size_t length;
    size_t room[2];
  } token = {"default", 7, {7, 0}};
  init_device(device, &token);
  *to = draw_from_device(device);
  *to = *to << 32 | draw_from_device(device);
}

long slept_until(void) {
  usleep(NAP_US);
  struct timespec time;
  clock_gettime(CLOCK_REALTIME, &time);
  return time.tv_sec * SECOND_NS + time.tv_nsec;
}
