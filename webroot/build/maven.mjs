import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';

/*
 * The steps of the Maven build of this module. A step is skipped if its inputs are the same as in its last successful
 * run.
 */

const LEAST_NODE = [20, 19];
const PAGE = 'target/classes/webroot';
const SUITE = 'target/test/webroot/test/browser/harness/suite.js';
const SUITE_FLAGS = ['--enable-source-maps', '--test-reporter=spec', '--test-force-exit'];
const CLIENT = '../clients/typescript';
const CONTRACTS = '../shared/platform/src/main/resources/api';
const PAGE_INPUTS = [
    'package.json',
    'package-lock.json',
    'vite.config.ts',
    'tsconfig.json',
    'index.html',
    'public',
    'src',
    'build',
    `${CLIENT}/src`,
    '../docs/reference/settings.md',
];
const TEST_INPUTS = [
    ...PAGE_INPUTS,
    'tsconfig.test.json',
    'tsconfig.tools.json',
    'test',
    'tools',
    ...['package.json', 'tsconfig.json', 'tsconfig.test.json', 'build', 'test'].map((name) => join(CLIENT, name)),
    CONTRACTS,
];

const STEPS = /** @type {Record<string, () => void>} */ ({
    page: () => {
        modules();
        unlessSame('page', PAGE_INPUTS, existsSync(join(PAGE, 'index.html')), () =>
            npx('vite', 'build', '--logLevel', 'warn'),
        );
    },
    // The types of the API. Only checks and tests need them, because Vite drops all types.
    contract: () => {
        modules(CLIENT);
        const inputs = [CONTRACTS, `${CLIENT}/build`, `${CLIENT}/package-lock.json`];
        unlessSame('contract', inputs, existsSync(`${CLIENT}/src/contract.ts`), () =>
            npm('run', '--silent', '--prefix', CLIENT, 'contract'),
        );
    },
    test: () => {
        modules();
        STEPS['contract']?.();
        unlessSame('test', TEST_INPUTS, true, () => {
            npm('run', '--silent', 'format:check');
            npm('run', '--silent', 'check');
            npm('run', '--silent', '--prefix', CLIENT, 'test');
            npm('run', '--silent', 'test');
        });
    },
    // For './bourse format'.
    format: () => {
        modules();
        npm('run', '--silent', 'format');
    },
    'format-check': () => {
        modules();
        npm('run', '--silent', 'format:check');
    },
    // For './bourse screenshots' and './bourse bench page'.
    tool: () => {
        const [name, ...options] = process.argv.slice(3);
        modules();
        npm('run', '--silent', 'test:compile');
        run('node', [`target/test/webroot/tools/${name}.js`, ...options]);
    },
    // For developers: the page as it is now, in front of a running Bourse. The build runs these tests in LiveMarketIT.
    'browser-test': () => {
        const { values, positionals } = parseArgs({ options: { name: { type: 'string' } }, allowPositionals: true });
        const only = values.name === undefined ? [] : [`--test-name-pattern=${values.name}`];
        STEPS['page']?.();
        npm('run', '--silent', 'test:compile');
        process.env['BOURSE_PAGE'] = PAGE;
        run('node', [...SUITE_FLAGS, ...only, SUITE, ...positionals.slice(1)]);
    },
});

const step = STEPS[process.argv[2] ?? ''];
if (step === undefined) {
    fail(`step ${process.argv[2]} is not one of ${Object.keys(STEPS).join(', ')}`);
} else {
    checkNode();
    step();
}

function checkNode() {
    const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
    const [leastMajor = 0, leastMinor = 0] = LEAST_NODE;
    if (major < leastMajor || (major === leastMajor && minor < leastMinor)) {
        fail(`Node.js ${process.versions.node} is too old: install ${LEAST_NODE.join('.')} or newer`);
    }
}

/** Installs the packages of the lock file in a folder. */
function modules(folder = '.') {
    const inputs = ['package.json', 'package-lock.json', '.npmrc'].map((name) => join(folder, name));
    const exists = existsSync(join(folder, 'node_modules/.package-lock.json'));
    unlessSame(`modules-${basename(resolve(folder))}`, inputs, exists, () =>
        npm('ci', '--prefix', folder, '--no-audit', '--no-fund', '--loglevel=error'),
    );
}

/**
 * @param {string} name
 * @param {string[]} inputs
 * @param {boolean} exists whether the result exists
 * @param {() => void} work
 */
function unlessSame(name, inputs, exists, work) {
    const stamp = `target/${name}.stamp`;
    const digest = digestOf(inputs);
    if (exists && existsSync(stamp) && readFileSync(stamp, 'utf8') === digest) {
        return;
    }
    work();
    mkdirSync('target', { recursive: true });
    writeFileSync(stamp, digest);
}

/** @param {string[]} inputs files and folders */
function digestOf(inputs) {
    const hash = createHash('sha256').update(process.versions.node);
    for (const file of inputs.flatMap(filesOf)) {
        hash.update(file).update('\0').update(readFileSync(file)).update('\0');
    }
    return hash.digest('hex');
}

/** @param {string} path @returns {string[]} */
function filesOf(path) {
    if (!statSync(path).isDirectory()) {
        return [path];
    }
    return readdirSync(path)
        .filter((name) => name !== 'contract.ts') // generated
        .sort()
        .flatMap((name) => filesOf(join(path, name)));
}

/** @param {string[]} args */
function npm(...args) {
    run('npm', args);
}

/** @param {string} tool @param {string[]} args */
function npx(tool, ...args) {
    run(join('node_modules', '.bin', tool), args);
}

/** @param {string} command @param {string[]} args */
function run(command, args) {
    const { status, error } = spawnSync(command, args, { stdio: 'inherit' });
    if (status !== 0) {
        fail(`${command} ${args.join(' ')}: ${error?.message ?? `exit code ${status}`}`);
    }
}

/** @param {string} message @returns {never} */
function fail(message) {
    console.error(`webroot: ${message}`);
    process.exit(1);
}
