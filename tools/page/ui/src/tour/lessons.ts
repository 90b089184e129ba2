// The lessons of the tour, in their order. They are the files in scenarios/lessons.
import { lessonFiles } from 'scenario-library';
import { Script } from '../live/script.js';
import { readLesson } from './lesson.js';

export const lessons = lessonFiles.map(([name, scenario]) => ({
  id: name.replace(/^\d+_/, ''), title: readLesson(scenario).title, scenario,
  seed: Script.from(scenario).seed ?? '1',
}));
