<!-- A Mermaid diagram. Mermaid is loaded as a ready-made script, because bundling it would slow the build. -->
<script setup>
import mermaidUrl from '@mermaid-js/tiny/dist/mermaid.tiny.js?url';
import { useData } from 'vitepress';
import { onMounted, ref, useId, watch } from 'vue';

const props = defineProps({ source: String });
const { isDark } = useData();
const id = useId();
const svg = ref('');

async function draw() {
  if (!window.mermaid) {
    await new Promise((onload, onerror) =>
      document.head.append(Object.assign(document.createElement('script'), { src: mermaidUrl, onload, onerror })));
  }

  const theme = isDark.value ? 'dark' : 'neutral';
  window.mermaid.initialize({ startOnLoad: false, theme, flowchart: { nodeSpacing: 15, padding: 8 } });
  svg.value = (await window.mermaid.render(`diagram-${id}-${theme}`, props.source)).svg;
}

onMounted(draw);
watch(isDark, draw);
</script>

<template>
  <div v-if="svg" class="diagram" v-html="svg" />
  <pre v-else class="diagram">{{ source }}</pre>
</template>

<style>
.diagram { overflow-x: auto; }
.vp-doc .diagram p { line-height: inherit; }
</style>
