// Compiles every contract that is not yet in the folder "compiled".
import { compileAll } from './lib/artifacts.mjs';

compileAll();
