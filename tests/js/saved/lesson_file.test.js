/** Tests which chosen files are read as lessons. */

import assert from 'node:assert/strict';
import { importLecture } from '../../../static/js/features/classroom/lecture_import.js';
import { t } from '../../../static/js/lib/i18n.js';
import { readLessonFile } from '../../../static/js/saved/lesson_file.js';
import { useEnglish } from '../english.js';
import { test } from '../suite.js';

const MARP = '---\r\nmarp: true\r\ntitle: Raft\r\n---\r\n\r\n| a | b |\r\n|---|---|\r\n';

test('a deck of any size is refused as a lesson and as a lecture, with a pointer to its PDF', async () => {
  useEnglish();
  for (const file of [
    new File(['---\ntitle: Raft\n---\n# Raft\n'], 'week3.MD'),
    new File([MARP], 'week3.txt'),
    new File(['x'.repeat(200_000)], 'week3.pptx'),
  ]) {
    await assert.rejects(readLessonFile(file), { message: t('edit.foreign') });
    await assert.rejects(
      importLecture(
        file,
        () => true,
        () => {},
      ),
      { message: t('edit.foreign') },
    );
  }
});
