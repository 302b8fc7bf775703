using Microsoft.Playwright;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Tests.Reporting;
using static Microsoft.Playwright.Assertions;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>Tests of the HTML report in Chromium.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class ReportPageTests
{
    /// <summary>
    /// A script that unfolds the appendix, selects up to eight options of each drop-down list in turn, and lists layout
    /// problems such as texts that overlap or leave their chart.
    /// </summary>
    private const string FindLayoutProblems = """
        async () => {
          const problems = [];
          const frame = () => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)));
          const check = (figure, when) => {
            const svg = figure.querySelector('svg');
            const shapes = svg?.querySelectorAll('path, rect') ?? [];
            if (shapes.length < 3) { problems.push(`${when}: nothing is drawn`); return; }
            const frameBox = svg.getBoundingClientRect();
            const boxes = [...svg.querySelectorAll('text')].filter(t => t.textContent.trim() !== '')
              .map(t => ({ text: t.textContent, box: t.getBoundingClientRect() })).filter(t => t.box.width > 0);
            if (boxes.length < 3) problems.push(`${when}: only ${boxes.length} texts`);
            for (const { text, box } of boxes) {
              if (box.left < frameBox.left - 2 || box.right > frameBox.right + 2
                  || box.top < frameBox.top - 2 || box.bottom > frameBox.bottom + 2) {
                problems.push(`${when}: '${text}' leaves the chart`);
              }
              if (/NaN|undefined|\[object|Infinity/.test(text)) problems.push(`${when}: '${text}'`);
            }
            for (let i = 0; i < boxes.length; i++) for (let j = i + 1; j < boxes.length; j++) {
              const [a, b] = [boxes[i].box, boxes[j].box];
              const across = Math.min(a.right, b.right) - Math.max(a.left, b.left);
              const down = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
              if (across > 1.5 && down > 2.5) problems.push(`${when}: '${boxes[i].text}' overlaps '${boxes[j].text}'`);
            }
          };
          document.querySelectorAll('.fold').forEach(fold => { fold.open = true; });
          await frame();
          await frame();
          const figures = [...document.querySelectorAll('figure[data-chart]')];
          check(document.getElementById('chart'), 'chart');
          for (const figure of figures) {
            const id = figure.dataset.chart;
            check(figure, id);
            for (const picker of figure.querySelectorAll('select')) {
              for (let i = 0; i < Math.min(picker.length, 8); i++) {
                picker.selectedIndex = i;
                picker.dispatchEvent(new Event('change'));
                await frame();
                check(figure, `${id}, ${picker.title} = ${picker.options[i].textContent}`);
              }
              picker.selectedIndex = 0;
              picker.dispatchEvent(new Event('change'));
            }
            figure.querySelector('details').open = true;
            await frame();
            if (figure.querySelectorAll('details tbody tr').length === 0) problems.push(`${id}: its table is empty`);
            const table = figure.querySelector('details').textContent;
            if (/NaN|undefined|\[object/.test(table)) problems.push(`${id}: its table has gaps`);
            const squares = [...figure.querySelectorAll('details tbody tr td:last-child')]
              .filter(cell => cell.textContent !== '\u2013').length;
            const drawn = figure.querySelectorAll('svg path').length;
            if (id === 'heat' && drawn < squares) problems.push(`heat: ${drawn} of ${squares} squares`);
            figure.querySelector('details').open = false;
          }
          for (const box of document.querySelectorAll('.overview .table-box, #chart .scroll')) {
            const hidden = box.scrollWidth - box.clientWidth;
            if (innerWidth >= 1000 && hidden > 1) problems.push(`${box.closest('section').id}: ${hidden} px hidden`);
          }
          const width = document.documentElement.scrollWidth;
          if (width > innerWidth) problems.push(`the page is ${width} px wide`);
          return [...new Set(problems)];
        }
        """;

    /// <summary>
    /// The name of an example outcome, the window width in pixels, the colour scheme, and the ids of the charts that
    /// the report must contain.
    /// </summary>
    public static TheoryData<string, int, ColorScheme, string> Pages { get; } = new()
    {
        { "two-axes", 1280, ColorScheme.Light, "pareto heat fan-0 fan-1 shares levels parallel" },
        { "two-axes", 1200, ColorScheme.Dark, "pareto heat fan-0 fan-1 shares levels parallel" },
        { "two-axes", 420, ColorScheme.Light, "pareto heat fan-0 fan-1 shares levels parallel" },
        { "two-axes", 420, ColorScheme.Dark, "pareto heat fan-0 fan-1 shares levels parallel" },
        { "one-axis", 1280, ColorScheme.Light, "pareto response fan-0 fan-1 shares levels parallel" },
        { "one-axis", 420, ColorScheme.Dark, "pareto response fan-0 fan-1 shares levels parallel" },
        { "nothing-swept", 1280, ColorScheme.Light, "fan-0" },
        { "nothing-swept", 420, ColorScheme.Dark, "fan-0" },
        { "four-axes", 1280, ColorScheme.Dark, "pareto heat fan-0 fan-1 shares levels parallel" },
        { "four-axes", 420, ColorScheme.Light, "pareto heat fan-0 fan-1 shares levels parallel" },
        { "sampled", 1280, ColorScheme.Light, "pareto response fan-0 fan-1 shares levels parallel" },
        { "sampled", 420, ColorScheme.Dark, "pareto response fan-0 fan-1 shares levels parallel" },
        { "failing", 1280, ColorScheme.Light, "pareto heat fan-0 fan-1 shares levels parallel" },
        { "without-objectives", 420, ColorScheme.Light, "response fan-0 fan-1" },
        { "long-names", 1280, ColorScheme.Light, "pareto heat fan-0 fan-1 shares levels parallel" },
        { "long-names", 420, ColorScheme.Dark, "pareto heat fan-0 fan-1 shares levels parallel" },
        { "large", 1280, ColorScheme.Dark, "pareto heat fan-0 fan-1 shares levels parallel" },
    };

    [SkippableTheory]
    [MemberData(nameof(Pages))]
    public async Task Every_chart_is_drawn_without_overlaps_errors_or_requests(
        string outcome, int width, ColorScheme scheme, string charts)
    {
        await using var browser = await Browser.StartAsync();
        var name = $"{outcome}-{width}-{scheme}";
        var url = WriteReport(name, outcome == "large" ? SampleOutcome.Large() : Samples.All[outcome]());
        var page = await browser.OpenAsync(url, width, scheme);
        await Browser.SaveScreenshotAsync(page, name);

        var problems = await page.EvaluateAsync<string[]>(FindLayoutProblems);
        var drawnCharts = await page.Locator("figure[data-chart]")
            .EvaluateAllAsync<string[]>("figures => figures.map(figure => figure.dataset.chart)");

        Assert.Empty(browser.Errors);
        Assert.Equal([url.AbsoluteUri], browser.Requests);
        Assert.Equal(charts.Split(' '), drawnCharts);
        Assert.True(problems.Length == 0, string.Join('\n', problems.Take(40)));
    }

    [SkippableFact]
    public async Task Names_cannot_inject_scripts()
    {
        const string Attack = "</script><img src=x onerror=\"window.pwned=1\"><script>window.pwned=1</script>";
        await using var browser = await Browser.StartAsync();
        var page = await browser.OpenAsync(WriteReport("hostile", SampleOutcome.Hostile(Attack)));

        // Names also appear in the tables and tooltips that the script of the report creates.
        await page.EvaluateAsync(FindLayoutProblems);
        await ShowRecommendationTooltipAsync(page);

        Assert.Equal("undefined", await page.EvaluateAsync<string>("typeof window.pwned"));
        Assert.Equal(0, await page.Locator("img").CountAsync());
        Assert.Empty(browser.Errors);
    }

    [SkippableFact]
    public async Task A_configuration_is_highlighted_in_all_tables_and_charts()
    {
        await using var browser = await Browser.StartAsync();
        var page = await browser.OpenAsync(WriteReport("linked", SampleOutcome.TwoAxes()));
        await UnfoldAsync(page, "frontier", "parallel");
        var colour = await GetThemeColourAsync(page, "--lit");
        var highlighted = $"path:is([fill='{colour}'], [stroke='{colour}'])";
        var row = page.Locator("#frontier tr[tabindex]").First;
        await Expect(FindChart(page, "pareto").Locator(".plot svg")).ToBeVisibleAsync();
        await Expect(FindChart(page, "parallel").Locator(".plot svg")).ToBeVisibleAsync();

        await Browser.FocusAsync(row);

        await Expect(FindChart(page, "pareto").Locator(highlighted)).Not.ToHaveCountAsync(0);
        await Expect(FindChart(page, "parallel").Locator(highlighted)).Not.ToHaveCountAsync(0);
        await Expect(page.Locator("tr.lit").Nth(1)).ToBeAttachedAsync();

        await row.BlurAsync();
        Assert.StartsWith("Cell", await ShowRecommendationTooltipAsync(page), StringComparison.Ordinal);
        await Browser.SaveScreenshotAsync(page, "linked");
        Assert.Empty(browser.Errors);
    }

    [SkippableFact]
    public async Task The_theme_button_repaints_the_charts()
    {
        await using var browser = await Browser.StartAsync();
        var page = await browser.OpenAsync(WriteReport("theme", SampleOutcome.TwoAxes()));
        await UnfoldAsync(page, "frontier");
        var darkText = FindChart(page, "pareto").Locator("text[fill='#17202e']");
        var lightText = FindChart(page, "pareto").Locator("text[fill='#e6eaf0']");
        await Expect(darkText).Not.ToHaveCountAsync(0);

        await page.Locator("#theme").ClickAsync();

        await Expect(lightText).Not.ToHaveCountAsync(0);
        await Expect(darkText).ToHaveCountAsync(0);
        Assert.Empty(browser.Errors);
    }

    [SkippableTheory]
    [InlineData(1280, "#verdict, #option-intervals")]
    [InlineData(420, "#verdict .scenario, .key-figures")]
    public async Task The_first_blocks_of_the_memo_fit_the_first_screen(int width, string blocks)
    {
        await using var browser = await Browser.StartAsync();
        var page = await browser.OpenAsync(WriteReport($"memo-{width}", SampleOutcome.WithPresets()), width);

        var bottoms = await page.Locator(blocks)
            .EvaluateAllAsync<double[]>("blocks => blocks.map(block => block.getBoundingClientRect().bottom)");

        await Expect(page.Locator("#option-intervals thead")).ToBeVisibleAsync();
        Assert.Equal(2, bottoms.Length);
        Assert.All(bottoms, bottom => Assert.InRange(bottom, 1, page.ViewportSize!.Height));
    }

    [SkippableFact]
    public async Task Links_and_printing_unfold_the_appendix()
    {
        await using var browser = await Browser.StartAsync();
        var url = WriteReport("links", SampleOutcome.TwoAxes());
        var page = await browser.OpenAsync(new Uri($"{url.AbsoluteUri}#frontier"));
        var unfolded = page.Locator(".fold[open]");
        await Expect(FindChart(page, "pareto").Locator(".plot svg")).ToBeVisibleAsync();

        await UnfoldAsync(page, "limits");
        await page.Locator("#limits a").First.ClickAsync();
        await Expect(page.Locator("#definitions tr:target")).ToBeInViewportAsync();

        await page.EvaluateAsync("dispatchEvent(new Event('beforeprint'))");
        await Expect(page.Locator(".fold:not([open])")).ToHaveCountAsync(0);
        await Expect(FindChart(page, "heat").Locator(".plot svg")).ToHaveAttributeAsync("width", "680");
        await page.EvaluateAsync("dispatchEvent(new Event('afterprint'))");
        await Expect(unfolded).ToHaveCountAsync(3);
        Assert.Empty(browser.Errors);
    }

    private static async Task UnfoldAsync(IPage page, params string[] sections)
    {
        foreach (var section in sections)
        {
            await page.Locator($"#{section} > .fold > summary").ClickAsync();
        }
    }

    private static ILocator FindChart(IPage page, string id) => page.Locator($"figure[data-chart={id}]");

    private static Task<string> GetThemeColourAsync(IPage page, string property) => page.EvaluateAsync<string>(
        "property => getComputedStyle(document.documentElement).getPropertyValue(property).trim()", property);

    /// <summary>Hovers over the recommended point of the frontier chart and returns the text of its tooltip.</summary>
    private static async Task<string> ShowRecommendationTooltipAsync(IPage page)
    {
        var colour = await GetThemeColourAsync(page, "--choice");
        var chart = FindChart(page, "pareto");
        await chart.Locator(".plot").ScrollIntoViewIfNeededAsync();

        // The legend has a symbol of the same colour, which is smaller than the one in the plot.
        var centre = await chart.Locator($"path[fill='{colour}']").EvaluateAllAsync<float[]>("""
            symbols => {
              const [box] = symbols.map(symbol => symbol.getBoundingClientRect()).sort((a, b) => b.height - a.height);
              return [box.left + box.width / 2, box.top + box.height / 2];
            }
            """);
        await page.Mouse.MoveAsync(centre[0], centre[1]);
        return await chart.Locator(".tip").InnerTextAsync();
    }

    private static Uri WriteReport(string name, RunOutcome outcome)
    {
        var folder = Path.Combine(AppContext.BaseDirectory, "artifacts");
        Directory.CreateDirectory(folder);
        var file = Path.Combine(folder, name + ".html");
        File.WriteAllBytes(file, Samples.Bytes(ReportFormats.Find("html"), outcome));
        return new Uri(file);
    }
}
