import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';

/*
 * The steps of the Maven build of this module. A step is skipped if its inputs are the same as in its last successful
 * run. Tests always run, because they also read files of other modules.
 */

const MIN_NODE = [20, 19];
const PAGE = 'target/classes/webroot';
const SUITE = 'target/test/webroot/test/browser/harness/suite.js';
const SUITE_FLAGS = ['--enable-source-maps', '--test-reporter=spec', '--test-force-exit'];
const CLIENT = '../clients/typescript';
const CLIENT_TESTS = 'target/test/test';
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
    // With the compiler of the page, which takes a tenth of the time of the client's own.
    'compile-tests': () => {
        modules();
        STEPS['contract']?.();
        const exist = existsSync(SUITE) && existsSync(join(CLIENT, CLIENT_TESTS));
        unlessSame('compile-tests', TEST_INPUTS, exist, () => {
            // The compiler would keep what it has made of a test that is gone.
            ['.', CLIENT].forEach((project) => rmSync(join(project, 'target/test'), { recursive: true, force: true }));
            npx('tsc', '-p', 'tsconfig.test.json');
            npx('tsc', '-p', `${CLIENT}/tsconfig.test.json`);
        });
    },
    // Formatting and types.
    check: () => {
        STEPS['compile-tests']?.();
        unlessSame('check', TEST_INPUTS, true, () => {
            npm('run', '--silent', 'format:check');
            npm('run', '--silent', 'check');
        });
    },
    test: () => {
        STEPS['compile-tests']?.();
        runTests(CLIENT, CLIENT_TESTS, '.test.js');
        STEPS['unit-test']?.();
    },
    'unit-test': () => {
        STEPS['compile-tests']?.();
        process.env['TZ'] = 'UTC';
        runTests('.', 'target/test/webroot/test/unit', '.test.js');
    },
    // For LiveMarketIT, which names its Bourse in BOURSE_URL.
    'client-live-test': () => {
        STEPS['compile-tests']?.();
        // Each in its own process, or a request of one file could time out while the libraries of another are loaded.
        readdirSync(join(CLIENT, CLIENT_TESTS))
            .filter((name) => name.endsWith('.live.js'))
            .forEach((name) => runTests(CLIENT, CLIENT_TESTS, name));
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
        STEPS['compile-tests']?.();
        run('node', [`target/test/webroot/tools/${name}.js`, ...options]);
    },
    // For developers: the page as it is now, in front of a running Bourse. The build runs these tests in BrowserSuite.
    'browser-test': () => {
        STEPS['page']?.();
        STEPS['compile-tests']?.();
        process.env['BOURSE_PAGE'] = PAGE;
        run('node', [...SUITE_FLAGS, SUITE, ...process.argv.slice(3)]);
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
    const [minMajor = 0, minMinor = 0] = MIN_NODE;
    if (major < minMajor || (major === minMajor && minor < minMinor)) {
        fail(`Node.js ${process.versions.node} is too old: install ${MIN_NODE.join('.')} or newer`);
    }
}

/** Installs the packages of the lock file in a folder. */
function modules(folder = '.') {
    const inputs = ['package.json', 'package-lock.json', '.npmrc'].map((name) => join(folder, name));
    const exists = existsSync(join(folder, 'node_modules/.package-lock.json'));
    unlessSame(`modules-${basename(resolve(folder))}`, inputs, exists, () =>
        npm('ci', '--prefix', folder, '--no-audit', '--no-fund', '--no-update-notifier', '--loglevel=error'),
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

/**
 * Runs test files in one process, because most of them take less time than its start.
 *
 * @param {string} project
 * @param {string} folder of the compiled tests in the project
 * @param {string} ending
 */
function runTests(project, folder, ending) {
    const files = readdirSync(join(project, folder), { recursive: true, encoding: 'utf8' });
    const imports = files.filter((name) => name.endsWith(ending)).map((name) => `import './${folder}/${name}';`);
    run('node', ['--test-reporter=spec', '--input-type=module', '--eval', imports.join('')], project);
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
function run(command, args, cwd = '.') {
    const { status, error } = spawnSync(command, args, { cwd, stdio: 'inherit' });
    if (status !== 0) {
        fail(`${command} ${args.join(' ')}: ${error?.message ?? `exit code ${status}`}`);
    }
}

/** @param {string} message @returns {never} */
function fail(message) {
    console.error(`webroot: ${message}`);
    process.exit(1);
}
