import { gzipSync } from 'node:zlib';

/** The first screen has no letter that loads this file: see kit/base.css. A browser test checks that. */
const WHOLE_FONT = 'inter-latin';

/**
 * @typedef {object} BuiltFile the part of a chunk or an asset of Vite that the budget reads
 * @property {string} [code]
 * @property {string | Uint8Array} [source]
 * @property {string[]} [moduleIds]
 * @property {string[]} [imports]
 * @property {{importedCss: Set<string>, importedAssets: Set<string>}} [viteMetadata]
 */

/**
 * Fails the build if the first screen loads more than `maxBytes` bytes, with each file compressed by gzip.
 *
 * @param {number} maxBytes
 * @param {string[]} modules source files of the first screen. Their imports, styles and fonts count too
 * @returns {import('vite').Plugin}
 */
export function budget(maxBytes, modules) {
    return { name: 'budget', writeBundle: (_, bundle) => console.log(checkBudget(bundle, maxBytes, modules)) };
}

/**
 * @param {Record<string, BuiltFile>} bundle
 * @param {number} maxBytes
 * @param {string[]} modules
 * @returns {string} a line for the log
 */
export function checkBudget(bundle, maxBytes, modules) {
    const names = new Set(modules.map((module) => chunkOf(bundle, module)));
    const lines = [];
    let total = 0;
    for (const name of names) {
        const { code, source, imports = [], viteMetadata: used } = bundle[name];
        const assets = [...(used?.importedAssets ?? [])].filter((asset) => !asset.includes(WHOLE_FONT));
        [...imports, ...(used?.importedCss ?? []), ...assets].forEach((next) => names.add(next));
        const bytes = gzipSync(code ?? source ?? '').byteLength;
        total += bytes;
        lines.push(`${String(bytes).padStart(9)}  ${name}`);
    }
    const summary = `page: the first screen has ${total} of ${maxBytes} bytes gzipped`;
    if (total > maxBytes) {
        throw new Error([summary, ...lines.sort().reverse()].join('\n'));
    }
    return summary;
}

/** @param {Record<string, BuiltFile>} bundle @param {string} module */
function chunkOf(bundle, module) {
    const name = Object.keys(bundle).find((file) => bundle[file].moduleIds?.some((id) => id.endsWith(module)));
    if (name === undefined) {
        throw new Error(`the budget names ${module}, which is no part of the page`);
    }
    return name;
}
