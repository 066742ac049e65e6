import './style/base.css';
import './style/shell.css';
import './style/panels.css';
import './style/indicators.css';
import './style/book.css';
import './style/trade.css';
import { Page } from './page.ts';

new Page().start();
