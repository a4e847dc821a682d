package io.quorate.check.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.json.JsonText;
import io.quorate.base.text.Printable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/**
 * One HTML file that holds its style, scripts and data. Data is compressed and encoded in Base64,
 * so nothing that users wrote can be read as markup; {@code packed.js} decodes it.
 *
 * <p>Scripts are ES modules that import each other as {@code package/file.js}, where the package is
 * {@code report} or that of the entry script. An import map embeds those that the entry reaches.
 */
public final class Page {

  private static final String OWN_SCRIPTS = "report/";
  private static final Pattern IMPORT = Pattern.compile("from '(\\w+/[\\w-]+\\.js)';");
  private static final Pattern PLACEHOLDER = Pattern.compile("@([A-Z0-9]+)@");
  private static final int LABEL_CHARS_MAX = 240;

  private final String title;
  private final StringBuilder data = new StringBuilder();

  public Page(String title) {
    this.title = title;
  }

  /** Embeds anything that {@link JsonText} writes. */
  public void json(String name, Object value) {
    embed(name, JsonText.write(value).getBytes(UTF_8));
  }

  /** Embeds a column of numbers as zigzag varints. Scripts read them as doubles. */
  public void numbers(String name, long[] values) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(values.length * 2);
    for (long value : values) {
      long rest = (value << 1) ^ (value >> 63);
      for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
        bytes.write((int) (rest & 0x7f) | 0x80);
      }
      bytes.write((int) rest);
    }
    embed(name, bytes.toByteArray());
  }

  /** Embeds a column by the differences between its numbers, which is shorter if they are close. */
  public void differences(String name, long[] values) {
    long[] steps = values.clone();
    for (int i = 1; i < steps.length; i++) {
      steps[i] -= values[i - 1];
    }
    numbers(name, steps);
  }

  /** True if a file that begins with this text is a page that this class has written. */
  public static boolean isStart(String text) {
    String template = resource(Page.class, "page.html");
    return text.startsWith(template.substring(0, template.indexOf("<title>")));
  }

  /** Shortens a text that is too long for a label. */
  public static String label(String text) {
    if (text.length() <= LABEL_CHARS_MAX) {
      return text;
    }
    boolean split = Character.isHighSurrogate(text.charAt(LABEL_CHARS_MAX - 1));
    return text.substring(0, LABEL_CHARS_MAX - (split ? 1 : 0)) + "…";
  }

  private void embed(String name, byte[] bytes) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    data.append("<script type=\"application/gzip\" id=\"data-").append(name).append("\">");
    data.append(Base64.getEncoder().encodeToString(packed.toByteArray())).append("</script>\n");
  }

  /**
   * Replaces the file atomically.
   *
   * @param home a class in the package of the entry script
   * @throws UncheckedIOException if the file cannot be written
   */
  public void write(Path file, Class<?> home, String entry) {
    Map<String, String> modules = new TreeMap<>();
    collect(home, entry, modules);
    String d3 = "/META-INF/resources/webjars/d3/" + d3Version();
    Map<String, String> parts =
        Map.of(
            "TITLE", Printable.inHtml(title),
            "STYLE", resource(Page.class, "page.css"),
            "DATA", data.toString(),
            "LICENCE", resource(Page.class, d3 + "/LICENSE"),
            "D3", resource(Page.class, d3 + "/dist/d3.min.js"),
            "MODULES", JsonText.write(Map.of("imports", modules)),
            "ENTRY", entry);
    String html =
        PLACEHOLDER
            .matcher(resource(Page.class, "page.html"))
            .replaceAll(found -> Matcher.quoteReplacement(parts.get(found.group(1))));
    AtomicFile.write(file, out -> out.write(html));
  }

  private static void collect(Class<?> home, String module, Map<String, String> modules) {
    if (modules.containsKey(module)) {
      return;
    }
    Class<?> owner = module.startsWith(OWN_SCRIPTS) ? Page.class : home;
    String source = resource(owner, module.substring(module.indexOf('/') + 1));
    byte[] named = (source + "//# sourceURL=" + module).getBytes(UTF_8);
    modules.put(module, "data:text/javascript;base64," + Base64.getEncoder().encodeToString(named));
    IMPORT.matcher(source).results().forEach(found -> collect(home, found.group(1), modules));
  }

  private static String d3Version() {
    Properties pom = new Properties();
    String text = resource(Page.class, "/META-INF/maven/org.webjars.npm/d3/pom.properties");
    UncheckedIo.run(() -> pom.load(new StringReader(text)));
    return pom.getProperty("version");
  }

  /** An absolute name is looked up in all jars, also on the module path. */
  private static String resource(Class<?> owner, String name) {
    try (InputStream in =
        name.startsWith("/")
            ? owner.getClassLoader().getResourceAsStream(name.substring(1))
            : owner.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException("the page needs " + name + " on the class path");
      }
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
