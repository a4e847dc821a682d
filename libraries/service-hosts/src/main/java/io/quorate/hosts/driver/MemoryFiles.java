package io.quorate.hosts.driver;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** {@link HostFiles} in the heap, which always have room. */
public final class MemoryFiles implements HostFiles {

  private static final class File {
    byte[] bytes = {};
    int size;
  }

  private final Map<String, File> files = new TreeMap<>();

  private File file(String name) {
    File found = files.get(name);
    return found == null ? new File() : found;
  }

  @Override
  public List<String> names() {
    return List.copyOf(files.keySet());
  }

  @Override
  public long size(String name) {
    return file(name).size;
  }

  @Override
  public boolean append(String name, byte[] bytes) {
    return write(name, size(name), bytes);
  }

  @Override
  public boolean write(String name, long at, byte[] bytes) {
    File file = files.computeIfAbsent(name, _ -> new File());
    int end = Math.toIntExact(at + bytes.length);
    if (end > file.bytes.length) {
      file.bytes = Arrays.copyOf(file.bytes, file.size + end);
    }
    Arrays.fill(file.bytes, Math.min(file.size, (int) at), (int) at, (byte) 0);
    System.arraycopy(bytes, 0, file.bytes, (int) at, bytes.length);
    file.size = Math.max(file.size, end);
    return true;
  }

  @Override
  public boolean reserve(String name, long bytes) {
    return true;
  }

  @Override
  public byte[] read(String name, long from, int bytesMax) {
    File file = file(name);
    int start = (int) Math.min(from, file.size);
    return Arrays.copyOfRange(file.bytes, start, start + Math.min(bytesMax, file.size - start));
  }

  @Override
  public void truncate(String name, long size) {
    file(name).size = (int) Math.min(size, size(name));
  }

  @Override
  public void rename(String name, String newName) {
    files.put(newName, file(name));
    files.remove(name);
  }

  @Override
  public void delete(String name) {
    files.remove(name);
  }

  @Override
  public void sync(Runnable done) {
    done.run();
  }
}
