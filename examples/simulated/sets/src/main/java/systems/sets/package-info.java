/**
 * What the tests of all systems share. Each system serves sets over HTTP: {@code POST /SET/ELEMENT} adds an element, and
 * {@code GET /SET} returns the elements with commas between them.
 */
package systems.sets;
