package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Browser;

/** What makes a page hard to read in a narrow window. */
final class Legibility {

  /** Texts that stick out of the window or out of a box that hides them, and broken words. */
  private static final String FAULTS =
      """
      (() => {
        const boxes = [...document.querySelectorAll('.head, .head *, header *, #tools *, td, th, svg')];
        const isCut = (each) => each.getBoundingClientRect().right > innerWidth
            || (each.tagName !== 'svg' && each.tagName !== 'INPUT' && each.clientWidth > 0 && each.scrollWidth > each.clientWidth + 1);
        const words = [...document.querySelectorAll('code > span')];
        const isHigh = (each) => each.offsetHeight > 40;
        return [
          ...(document.documentElement.scrollWidth > innerWidth ? [document.documentElement] : []),
          ...boxes.filter(isCut),
          ...words.filter((each) => each.textContent.length < 50 && isHigh(each)),
          ...[...document.querySelectorAll('.wide tr:has(td)')].filter((each) => each.offsetHeight > 60),
        ].map((each) => each.tagName + ' ' + each.textContent.slice(0, 40)).join('; ');
      })()
      """;

  private Legibility() {}

  static void assertOf(Browser page) {
    for (int width : new int[] {640, 800, 1200}) {
      page.resize(width, 700);
      assertThat(page.evaluate(FAULTS)).as("at a width of " + width).isEmpty();
    }
  }
}
