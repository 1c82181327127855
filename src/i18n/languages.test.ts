import { describe, expect, it } from 'vitest';
import { englishCatalogueLoaders } from './en/english.ts';
import { pickLanguage } from './languages.ts';

describe('the page’s language', () => {
  it.each([
    [['fr-CA', 'en-GB', 'en'], 'en'],
    [['en-XA', 'en'], 'en-XA'],
    [['xx', 'constructor'], 'en'],
    [[], 'en'],
  ])('for the preferences %j is %s', (wishes, tag) => {
    expect(pickLanguage(wishes).tag).toBe(tag);
  });

  it('can be the pseudo-locale, which has the same catalogues as English', async () => {
    const pseudo = await pickLanguage(['en-XA']).load();
    expect(Object.keys(pseudo)).toEqual(Object.keys(englishCatalogueLoaders));
    const { app } = await pseudo.first();
    expect(app.panels.stage.label).toMatch(/^⟦.*·⟧$/);
  });
});
