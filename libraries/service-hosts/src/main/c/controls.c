/*
 * This file checks the control messages (cmsg) that the server passes to sendmsg, and rewrites the
 * control messages from recvmsg so that they are equal on all hosts.
 */
#include "calls.h"
#include "piped.h"
#include "sockets.h"

long refuse_control(const struct cmsghdr *control) {
  char what[60];
  format_text(what, sizeof what, "control message %d of level %d", control->cmsg_type,
              control->cmsg_level);
  return refuse(what, EINVAL);
}

/*
 * True for control messages that are safe to accept, because they do not change what a client gets:
 * TCP and UDP ignore SCM_RIGHTS and SCM_CREDENTIALS, and SO_MARK and SO_PRIORITY act only locally.
 */
static bool is_without_effect(int type) {
  return type == SCM_RIGHTS || type == SCM_CREDENTIALS || type == SO_MARK || type == SO_PRIORITY;
}

long take_controls(const struct msghdr *message, struct report *datagram) {
  size_t end = has(CHECKED_OPTIONS) ? message->msg_controllen : 0;
  if (end && !message->msg_control) return -EFAULT;
  long error = 0;
  for (size_t at = 0; !error && at + sizeof(struct cmsghdr) <= end;) {
    const struct cmsghdr *control = (struct cmsghdr *)((char *)message->msg_control + at);
    if (control->cmsg_len < sizeof *control || control->cmsg_len > end - at) return -EINVAL;
    if (control->cmsg_level == SOL_SOCKET) {
      error = is_without_effect(control->cmsg_type) ? 0 : refuse_control(control);
    } else if (datagram) {
      error = take_udp_control(control, datagram);
    }
    at += CMSG_ALIGN(control->cmsg_len);
  }
  return error;
}

static bool is_control(const struct cmsghdr *control, int level, int type, size_t bytes) {
  return control->cmsg_level == level && control->cmsg_type == type &&
         control->cmsg_len == CMSG_LEN(bytes);
}

/* Gives a datagram the same time of arrival and the same destination on every host. */
static void restamp(struct cmsghdr *control) {
  struct timespec fine = timespec_of(server->now);
  struct timeval coarse = timeval_of(server->now);
  void *value = CMSG_DATA(control);
  if (is_control(control, SOL_SOCKET, SCM_TIMESTAMP, sizeof coarse)) {
    memcpy(value, &coarse, sizeof coarse);
  } else if (is_control(control, SOL_SOCKET, SCM_TIMESTAMPNS, sizeof fine)) {
    memcpy(value, &fine, sizeof fine);
  } else if (is_control(control, IPPROTO_IPV6, IPV6_PKTINFO, sizeof(struct in6_pktinfo))) {
    show_service(&((struct in6_pktinfo *)value)->ipi6_addr.s6_addr32[3]);
  } else if (is_control(control, IPPROTO_IP, IP_PKTINFO, sizeof(struct in_pktinfo))) {
    show_service(&((struct in_pktinfo *)value)->ipi_addr);
    show_service(&((struct in_pktinfo *)value)->ipi_spec_dst);
  }
  if (!has(CHECKED_OPTIONS)) return;
  if (is_control(control, SOL_SOCKET, SO_TIMESTAMP_NEW, sizeof coarse)) {
    memcpy(value, &coarse, sizeof coarse);
  } else if (is_control(control, SOL_SOCKET, SO_TIMESTAMPNS_NEW, sizeof fine)) {
    memcpy(value, &fine, sizeof fine);
  } else if (is_control(control, IPPROTO_IP, IP_ORIGDSTADDR, sizeof(struct sockaddr_in))) {
    struct sockaddr_in *own = value;
    show_service(&own->sin_addr);
    if (own->sin_port == real_port(server->service_port)) own->sin_port = server->service_port;
  } else if (is_control(control, SOL_SOCKET, SCM_CREDENTIALS, sizeof(struct ucred))) {
    struct ucred *sender = value;
    sender->pid = shown_id(sender->pid);
  }
}

void show_controls(struct msghdr *message) {
  for (struct cmsghdr *each = CMSG_FIRSTHDR(message); each; each = CMSG_NXTHDR(message, each)) {
    restamp(each);
  }
}
