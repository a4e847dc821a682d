/*
 * The numbers and times that the server sees of files. The kernel's differ between hosts, so a hash
 * table holds others: files are numbered as the server meets them, and a file that the server
 * changes gets the log's time. Reading a file does not move its time of access.
 */
#include "calls.h"

/* Pipes and sockets are counted apart, since a restored copy meets them anew. */
#define NAMELESS_NUMBERS (1UL << 30)

struct file_id id_of(const struct stat *file) {
  return (struct file_id){file->st_dev, file->st_ino};
}

static uint32_t *bucket_of(struct file_id file) {
  uint64_t hash = (file.inode + (file.device << 32)) * 0x9e3779b97f4a7c15;
  return &server->buckets[(hash >> 32) % FILE_BUCKETS];
}

/* The link that leads to the file's entry, or that is 0 at the end of its bucket. */
static uint32_t *link_to(struct file_id file) {
  uint32_t *link = bucket_of(file);
  while (*link && memcmp(&server->inodes[*link].file, &file, sizeof file) != 0) {
    link = &server->inodes[*link].next;
  }
  return link;
}

/* Returns the file's entry, which may be a new one. */
static struct inode *entry_of(struct file_id file) {
  uint32_t *link = link_to(file);
  if (*link) return &server->inodes[*link];
  if (server->free_inode) {
    *link = server->free_inode;
    server->free_inode = server->inodes[*link].next;
  } else {
    if (server->inodes_used == FILES_MAX - 1) give_up("it has more than %d files", FILES_MAX - 1);
    *link = ++server->inodes_used;
  }
  server->inodes[*link] = (struct inode){.file = file};
  return &server->inodes[*link];
}

/*
 * Files that the server makes in its own folders get odd numbers. Any other file gets an even
 * number when the server first asks for one. So it changes no number whether a log outside those
 * folders is left from an earlier start, and the order in which a host lists a folder changes no
 * odd one.
 */
static struct inode *inode_of(struct file_id file) {
  struct inode *inode = entry_of(file);
  if (!inode->number) inode->number = 2 * ++server->found_files;
  return inode;
}

/* A file system may give a new file the inode of a removed one, which is then another file here. */
void note_created_outside(struct file_id file) {
  struct inode *inode = entry_of(file);
  *inode = (struct inode){.file = file,
                          .next = inode->next,
                          .is_created = true,
                          .accessed = server->now,
                          .modified = server->now,
                          .changed = server->now};
}

void note_created(struct file_id file) {
  note_created_outside(file);
  entry_of(file)->number = 2 * ++server->created_files + 1;
}

/* Entry 0 stands for no entry, and stays empty. */
bool was_created(struct file_id file) {
  return server->inodes[*link_to(file)].is_created;
}

bool was_changed(struct file_id file) {
  return server->inodes[*link_to(file)].changed != 0;
}

void note_twin(struct file_id folder) {
  note_created(folder);
  entry_of(folder)->is_twin = true;
}

bool is_twin(struct file_id folder) {
  return server->inodes[*link_to(folder)].is_twin;
}

bool is_own_folder(struct file_id file) {
  return server->inodes[*link_to(file)].number % 2 == 1;
}

void note_modified(struct file_id file) {
  struct inode *inode = entry_of(file);
  inode->modified = server->now;
  inode->changed = server->now;
}

void note_changed(struct file_id file) {
  entry_of(file)->changed = server->now;
}

void note_linked(struct file_id file) {
  note_changed(file);
  entry_of(file)->is_removed = false;
}

static void free_entry(uint32_t index) {
  server->inodes[index] = (struct inode){.next = server->free_inode};
  server->free_inode = index;
}

/* The server may still have the file open, so its entry goes only after many further removals. */
void note_removed(struct file_id file) {
  struct file_id *oldest = &server->unlinked[++server->unlinks % UNLINKED_MAX];
  uint32_t *link = link_to(*oldest);
  uint32_t index = *link;
  const struct inode *former = &server->inodes[index];
  if (former->is_removed && former->removal + UNLINKED_MAX == server->unlinks) {
    *link = former->next;
    free_entry(index);
  }
  struct inode *inode = entry_of(file);
  inode->is_removed = true;
  inode->removal = server->unlinks;
  *oldest = file;
}

/* A time of 0 in an entry stands for none, so the first instant of 1970 is kept as this. */
#define EPOCH INT64_MIN

static void set_time(ns *time, const struct timespec *wanted) {
  if (wanted && wanted->tv_nsec == UTIME_OMIT) return;
  ns value = !wanted || wanted->tv_nsec == UTIME_NOW ? server->now : ns_of(wanted);
  *time = value > 0 ? value : EPOCH;
}

void note_times(struct file_id file, const struct timespec *times) {
  struct inode *inode = entry_of(file);
  set_time(&inode->accessed, times ? &times[0] : NULL);
  set_time(&inode->modified, times ? &times[1] : NULL);
  inode->changed = server->now;
}

static struct timespec shown_time(ns time, struct timespec otherwise) {
  return time ? timespec_of(MAX(time, 0)) : otherwise;
}

/* The kernel's own files come and go without a call that would remove their entries. */
bool is_of_kernel(dev_t device) {
  return device == server->proc_device || device == server->sys_device;
}

uint64_t shown_number(struct file_id file) {
  return is_of_kernel(file.device) ? file.inode : inode_of(file)->number;
}

void show_file(struct stat *file) {
  bool is_nameless = file->st_dev == server->pipe_device || file->st_dev == server->socket_device ||
                     (file->st_nlink == 0 && !is_of_kernel(file->st_dev));
  if (is_nameless && !*link_to(id_of(file))) {
    entry_of(id_of(file))->number = NAMELESS_NUMBERS + 2 * ++server->nameless_files;
    note_removed(id_of(file));
  }
  bool has_own_time = S_ISREG(file->st_mode) || S_ISDIR(file->st_mode) || S_ISLNK(file->st_mode);
  if (!has_own_time || is_nameless || is_of_kernel(file->st_dev)) {
    file->st_mtim = timespec_of(server->started);
  }
  const struct inode *inode =
      is_of_kernel(file->st_dev) ? &(struct inode){.number = file->st_ino} : inode_of(id_of(file));
  file->st_mtim = shown_time(inode->modified, file->st_mtim);
  file->st_atim = shown_time(inode->accessed, file->st_mtim);
  file->st_ctim = shown_time(inode->changed, file->st_mtim);
  file->st_ino = inode->number;
  file->st_dev = inode_of((struct file_id){file->st_dev, 0})->number;
}

/* ------------------------------------------------------------------------------------- images */

uint32_t entry_index(struct file_id file) {
  return *link_to(file);
}

/* Files that were removed have other inodes too, and no path by which to find those. */
void forget_removed_files(void) {
  for (size_t i = 0; i < FILE_BUCKETS; i++) {
    for (uint32_t *link = &server->buckets[i]; *link;) {
      uint32_t index = *link;
      if (!server->inodes[index].is_removed) {
        link = &server->inodes[index].next;
        continue;
      }
      *link = server->inodes[index].next;
      free_entry(index);
    }
  }
}

/* The entry goes to the head of its bucket, where it hides any stale entry of that inode. */
void move_entry(uint32_t index, struct file_id file) {
  struct inode *inode = &server->inodes[index];
  uint32_t *link = bucket_of(inode->file);
  while (*link && *link != index) link = &server->inodes[*link].next;
  if (!*link) return;
  *link = inode->next;
  inode->file = file;
  inode->next = *bucket_of(file);
  *bucket_of(file) = index;
}
