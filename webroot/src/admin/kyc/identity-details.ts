import { html } from 'lit';
import { change, get } from '../../console/calls.ts';
import { attempt, formButton, type Form } from '../../console/form.ts';
import { badge, section } from '../../console/parts.ts';
import { timeText, wordText } from '../../console/values.ts';
import { facts } from '../../kit/controls.ts';
import { openDialog } from '../../kit/dialog.ts';
import { saveFile } from '../../kit/download.ts';
import { fromBase64, type KycDocument } from '../../registration/documents.ts';
import { pixelsOf } from './picture-size.ts';

const MAX_MEGAPIXELS = 64;

/** The documents of an account, and the decisions that its state allows. */
export async function identityDetails(account: number): Promise<unknown> {
  const path = `/v1/verifications/${account}` as const;
  const { verification, since, reason, documents, user, legalName, check } = await get(path);
  const decide = (action: string, decision: string, form: Partial<Form>): unknown =>
    formButton({
      title: `${action} ${user || `account ${account}`}`,
      action,
      submit: (values) => change('PUT', path, { decision, check, ...values }),
      ...form,
    });
  const refusal = (hint: string): Partial<Form> => ({
    inputs: [{ name: 'reason', label: 'Reason', hint }],
    danger: true,
  });
  const decisions =
    verification === 'verified'
      ? [
          decide('Suspend', 'suspended', refusal('Recorded in the audit log. Open orders are not cancelled.')),
          decide('Change name', 'verified', {
            title: `Change legal name for ${user}`,
            text: 'Withdrawals are paid to this name. Ask for a supporting document.',
            inputs: [{ name: 'legalName', label: 'Legal name', value: legalName }],
          }),
        ]
      : [
          decide('Verify', 'verified', { text: 'The account will be able to trade and withdraw.' }),
          decide('Reject', 'rejected', refusal('Shown to the user, who can then submit new documents.')),
        ];
  const files = documents.map(
    (paper) =>
      html`<div class="console-buttons">
        <span class="gap"
          >${wordText(paper.type)}, ${paper.country}${paper.expires && `, expires ${paper.expires}`}<br /><span
            class="quiet"
            >${paper.fileName}</span
          ></span
        >
        <button
          type="button"
          class="button"
          aria-label="View ${paper.fileName}"
          @click=${() => attempt(view(path, paper))}
        >
          View
        </button>
      </div>`,
  );
  return section(
    'Identity',
    [facts({ 'Legal name': legalName, Status: badge(verification), Since: timeText(since), Reason: reason }), files],
    ...decisions,
  );
}

async function view(path: `/v1/verifications/${number}`, { fileName, sha256 }: KycDocument): Promise<void> {
  const { content } = await get(`${path}/documents/${sha256}`);
  const file = new Blob([fromBase64(content)], { type: 'application/octet-stream' });
  const shown = await pictureOf(file, fileName).catch(
    () =>
      `Only PNG and JPEG files of up to ${MAX_MEGAPIXELS} megapixels can be previewed. This file is an untrusted upload, so open it with care.`,
  );
  await openDialog(
    fileName,
    () =>
      html`${shown}
        <div class="actions">
          <button type="button" class="button" @click=${() => saveFile(file, fileName)}>Save file</button>
        </div>`,
  );
}

/** Only the pixels of the file reach the page, so it cannot run a script. */
async function pictureOf(file: Blob, ariaLabel: string): Promise<HTMLElement> {
  if ((pixelsOf(new Uint8Array(await file.arrayBuffer())) ?? Infinity) > MAX_MEGAPIXELS * 1e6) {
    throw new RangeError('The image is too large, or its size is unknown');
  }
  const bitmap = await createImageBitmap(file);
  const { width, height } = bitmap;
  const canvas = Object.assign(document.createElement('canvas'), {
    className: 'console-picture',
    role: 'img',
    ariaLabel,
    width,
    height,
  });
  canvas.getContext('2d')?.drawImage(bitmap, 0, 0);
  bitmap.close();
  return canvas;
}
