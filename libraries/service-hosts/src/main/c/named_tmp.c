/*
 * The exceptions from the server's private /tmp, which only revision 4 has. There a folder in /tmp
 * stays the machine's if it has the working directory, or if the server's command names it.
 */
#include "paths.h"

#define TMP "/tmp"

/* In a command, these characters come before and after a path. */
#define SEPARATORS " \t\n\"'`=:,;&|<>()"

/* Cuts a path below /tmp after its entry of /tmp. The next call overwrites the text. */
static char *entry_of(const char *path) {
  static char entry[sizeof TMP + NAME_MAX + 1];
  int bytes = strlen(TMP "/") + strcspn(path + strlen(TMP "/"), "/");
  format_text(entry, sizeof entry, "%.*s", bytes, path);
  return entry;
}

static bool is_below_tmp(const char *path) {
  return strncmp(path, TMP "/", strlen(TMP "/")) == 0;
}

static const struct named_entry *find_named(const char *entry) {
  uint64_t hash = hash_of_path(entry);
  for (unsigned i = 0; i < server->named_count; i++) {
    if (server->named_entries[i].hash == hash) return &server->named_entries[i];
  }
  return NULL;
}

static bool is_folder(const char *path) {
  struct stat file;
  return KERNEL(stat, path, &file) == 0 && S_ISDIR(file.st_mode);
}

/* A quoted name may contain separators, so the longest name of a folder counts. */
static void add_named(const char *text) {
  char *entry = entry_of(text), *name = entry + strlen(TMP "/");
  for (char *end = name + strlen(name); end > name && !is_folder(entry); end--) {
    if (strchr(SEPARATORS, *end)) *end = '\0';
  }
  bool has_only_dots = !name[strspn(name, ".")];
  if (has_only_dots || find_named(entry)) return;
  if (server->named_count == COUNT(server->named_entries)) {
    give_up("its command names more than %u entries of " TMP, server->named_count);
  }
  server->named_entries[server->named_count++] =
      (struct named_entry){hash_of_path(entry), is_folder(entry)};
}

void find_named_entries(char *const arguments[]) {
  char folder[PATH_MAX];
  if (find_path_of(AT_FDCWD, folder) && is_below_tmp(folder)) add_named(folder);
  for (char *const *word = arguments; *word; word++) {
    for (const char *at = *word; (at = strstr(at, TMP "/")); at++) {
      if (at == *word || strchr(SEPARATORS, at[-1])) add_named(at);
    }
  }
}

bool is_in_own_tmp(const char *path) {
  if (!is_below_tmp(path)) return strcmp(path, TMP) == 0;
  const struct named_entry *named = server->named_count ? find_named(entry_of(path)) : NULL;
  return !named || !named->is_folder;
}

void name_private_change(const char *path) {
  if (!has(NAMED_TMP) || !is_below_tmp(path)) return;
  const char *entry = entry_of(path);
  if (strcmp(entry, path) != 0 && is_folder(entry)) {
    say_once("only the server sees its changes in %s", entry);
  }
}
