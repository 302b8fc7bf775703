using Microsoft.Playwright;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Html;
using ScenarioGrid.Reporting.Html.Sections;
using ScenarioGrid.Tests.Reporting;
using ScenarioGrid.Web.Endpoints;
using static Microsoft.Playwright.Assertions;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>Tests of the HTML report in Chromium.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class ReportPageTests
{
    /// <summary>
    /// A script that unfolds the sections, selects up to eight options of each drop-down list in turn, and lists layout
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
          const figures = [...document.querySelectorAll('chart-figure')];
          for (const figure of figures) {
            const id = figure.dataset.chart;
            check(figure, id);
            for (const picker of figure.querySelectorAll('select')) {
              for (let i = 0; i < Math.min(picker.length, 8); i++) {
                picker.selectedIndex = i;
                picker.dispatchEvent(new Event('change'));
                await frame();
                check(figure, `${id}, ${picker.options[i].textContent}`);
              }
              picker.selectedIndex = 0;
              picker.dispatchEvent(new Event('change'));
            }
          }
          for (const box of document.querySelectorAll('#summary .card, #summary .scroll')) {
            const hidden = box.scrollWidth - box.clientWidth;
            if (innerWidth >= 1000 && hidden > 1) problems.push(`${box.closest('section').id}: ${hidden} px hidden`);
          }
          const width = document.documentElement.scrollWidth;
          if (width > innerWidth) problems.push(`the page is ${width} px wide`);
          return [...new Set(problems)];
        }
        """;

    private const string Markup = "</script><img src=x onerror=\"window.pwned=1\"><script>window.pwned=1</script>";

    /// <summary>Every sample outcome in a wide, light window and in a narrow, dark one.</summary>
    public static IEnumerable<object[]> Pages => Samples.All.Keys.Append("large").SelectMany(
        outcome => new object[][] { [outcome, 1280, ColorScheme.Light], [outcome, 360, ColorScheme.Dark] });

    [SkippableTheory]
    [MemberData(nameof(Pages))]
    public async Task Every_chart_is_drawn_without_overlaps_errors_or_requests(
        string outcome, int width, ColorScheme scheme)
    {
        await using var browser = await Browser.StartAsync();
        var name = $"{outcome}-{width}-{scheme}";
        var url = WriteReport(name, CreateSample(outcome));
        var page = await browser.OpenAsync(url, width, scheme);
        await Browser.SaveScreenshotAsync(page, name);

        var problems = await page.EvaluateAsync<string[]>(FindLayoutProblems);

        Assert.Empty(browser.Errors);
        Assert.Equal([url.AbsoluteUri], browser.Requests);
        Assert.NotEqual(0, await page.Locator("chart-figure").CountAsync());
        Assert.True(problems.Length == 0, string.Join('\n', problems.Take(40)));
    }

    [SkippableTheory]
    [InlineData(1280)]
    [InlineData(360)]
    public async Task The_spread_shows_every_loss_and_links_only_dependants(int width)
    {
        await using var browser = await Browser.StartAsync();
        var losses = Enumerable.Range(0, 10).Select(i =>
            new SpreadLoss($"lender-{i}", "bad debt", 9e6, 6e5, "$9M → $600k") { DependsOnSource = i < 7 });
        var plot = new SpreadPlot(new SpreadLoss("bridge", "value stolen", 2e8, 5e7, "$200M → $50M"), [.. losses]);

        var page = await browser.OpenAsync(WritePlot("spread", plot), width);

        Assert.Empty(await page.EvaluateAsync<string[]>(FindLayoutProblems));
        await Expect(page.Locator(".plot").GetByText("$9M → $600k")).ToHaveCountAsync(10);
        await Expect(page.Locator(".plot path[stroke='#2456d6']")).ToHaveCountAsync(7);
        Assert.Empty(browser.Errors);
    }

    [SkippableTheory]
    [InlineData(1280)]
    [InlineData(360)]
    public async Task The_pictures_of_a_theft_cut_no_label_or_amount(int width)
    {
        await using var browser = await Browser.StartAsync();
        var pool = new FlowBranch(new FlowNode("pool-deep", "33% of volume"), 0.33);
        var flow = new FlowPlot(
            new("bridge", "≥ $13.5M stolen"), new("thief"), new("router"), new(9), new(5, "sells for ≥ $10.5M"),
            [pool, pool, pool])
        {
            Lender = new("lender", "≥ $10.5M bad debt"),
            Loan = new(4, "borrows ≥ $10.5M"),
            Liquidation = new(1, "liquidates ≥ $10.5M"),
        };
        var victim = new SpreadLoss("Buyers of stolen tokens", "", 2e8, 5e7, "≥ $189M → ≥ $55.4M");

        foreach (var plot in new Plot[] { flow, new SpreadPlot(null, [victim, victim with { Name = "Holders" }]) })
        {
            var page = await browser.OpenAsync(WritePlot($"theft-{width}", plot), width);

            Assert.Empty(await page.EvaluateAsync<string[]>(FindLayoutProblems));
            Assert.DoesNotContain("...", await page.Locator(".plot").TextContentAsync(), StringComparison.Ordinal);
        }
    }

    [SkippableTheory]
    [InlineData(360)]
    [InlineData(700)]
    public async Task A_swipe_reaches_the_last_axis_of_the_parallel_chart(int width)
    {
        await using var browser = await Browser.StartAsync();
        var axes = Enumerable.Range(0, 8).Select(axis => new ChartAxis($"Axis {axis}")).ToList();
        var lines = Enumerable.Range(1, 3).Select(
            line => new ParallelLine([.. axes.Select(_ => 1.0 * line)], ChartColour.Accent, false, []));
        var page = await browser.OpenAsync(WritePlot("parallel", new ParallelPlot(axes, [.. lines])), width);
        await page.SetViewportSizeAsync(width, 500);
        var touch = await page.Context.NewCDPSessionAsync(page);
        await touch.SendAsync("Emulation.setTouchEmulationEnabled", new() { ["enabled"] = true });
        var last = page.Locator(".plot").GetByText("Axis 7");
        await Expect(last).Not.ToBeInViewportAsync();

        for (var step = 0; step <= 10; step++)
        {
            var point = width > 560 ? new { x = 640 - 55 * step, y = 400 } : new { x = 300, y = 400 - 35 * step };
            await touch.SendAsync("Input.dispatchTouchEvent", new()
            {
                ["type"] = step == 0 ? "touchStart" : "touchMove", ["touchPoints"] = new[] { point },
            });
        }

        await Expect(last).ToBeInViewportAsync();
    }

    [SkippableFact]
    public async Task A_printed_report_has_the_chart_of_every_setting()
    {
        await using var browser = await Browser.StartAsync();
        var page = await browser.OpenAsync(WriteReport("print-grid", SampleOutcome.Large()));
        var charts = page.Locator("[data-chart='grid']");
        var settings = await charts.Locator("option").CountAsync();

        await page.EvaluateAsync("dispatchEvent(new Event('beforeprint'))");
        Assert.Distinct(await charts.Locator("svg").AllTextContentsAsync());
        await Expect(charts.Locator("svg")).ToHaveCountAsync(settings);

        await page.EvaluateAsync("dispatchEvent(new Event('afterprint'))");
        await Expect(charts).ToHaveCountAsync(1);
        Assert.Empty(browser.Errors);
    }

    [SkippableFact]
    public async Task The_charts_of_an_exposure_are_drawn()
    {
        await using var browser = await Browser.StartAsync();
        using var folder = new TempFolder();
        static string Find(string table) => Repository.Path("examples", "lending", "data", $"sample-{table}.csv");
        string[] files = [Find("positions"), "--assets", Find("assets"), "--modes", Find("modes")];
        (await ConsoleRun.RunAsync(["exposure", .. files, "--html", folder["page.html"]])).Expect(0);

        var page = await browser.OpenAsync(new Uri(folder["page.html"]));

        Assert.Empty(await page.EvaluateAsync<string[]>(FindLayoutProblems));
        Assert.Empty(browser.Errors);
    }

    [SkippableFact]
    public async Task Markup_in_a_name_stays_text_in_tables_charts_and_tooltips()
    {
        await using var browser = await Browser.StartAsync();
        var page = await browser.OpenAsync(WriteReport("hostile", SampleOutcome.Hostile(Markup)));

        await page.EvaluateAsync(FindLayoutProblems);
        await page.Locator(".plot path[fill='#c22f2a']").First.HoverAsync(new() { Force = true });

        await Expect(page.Locator(".tip").First).ToContainTextAsync("<img src=x", new() { IgnoreCase = true });
        Assert.Equal("undefined", await page.EvaluateAsync<string>("typeof window.pwned"));
        Assert.Equal(0, await page.Locator("img").CountAsync());
        Assert.Empty(browser.Errors);
    }

    [SkippableFact]
    public async Task A_chart_follows_the_colour_scheme_but_its_saved_image_does_not()
    {
        await using var browser = await Browser.StartAsync();
        var page = await browser.OpenAsync(WriteReport("theme", SampleOutcome.TwoAxes()));
        var chart = page.Locator("chart-figure").First;
        await Expect(chart.Locator("text[fill='#5c6678']")).Not.ToHaveCountAsync(0);
        var light = await SaveImageAsync(chart);

        await page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Dark });

        await Expect(chart.Locator("text[fill='#9aa5b8']")).Not.ToHaveCountAsync(0);
        Assert.Equal("PNG"u8.ToArray(), light[1..4]);
        Assert.Equal(light, await SaveImageAsync(chart));
        Assert.Empty(browser.Errors);
    }

    [SkippableTheory]
    [InlineData("large")]
    [InlineData("presets")]
    [InlineData("one-axis")]
    [InlineData("nothing-swept")]
    public async Task The_first_screen_fits_a_laptop_and_has_few_words(string outcome)
    {
        await using var browser = await Browser.StartAsync();
        var page = await browser.OpenAsync(WriteReport($"first-{outcome}", CreateSample(outcome)));
        var screen = page.Locator("#first-screen");
        await Expect(screen.Locator("chart-figure:not(:has(svg))")).ToHaveCountAsync(0);

        Assert.InRange(await screen.EvaluateAsync<double>("screen => screen.getBoundingClientRect().bottom"), 1, 800);
        Assert.InRange(await screen.EvaluateAsync<int>("s => s.innerText.match(/[a-z]{2,}/gi).length"), 1, 220);
    }

    [SkippableFact]
    public async Task Links_and_printing_unfold_the_sections()
    {
        await using var browser = await Browser.StartAsync();
        var url = WriteReport("links", SampleOutcome.TwoAxes());
        var page = await browser.OpenAsync(new Uri($"{url.AbsoluteUri}#inputs"));
        await page.Locator("nav a[href='#checks']").ClickAsync();

        await page.EvaluateAsync("dispatchEvent(new Event('beforeprint'))");
        await Expect(page.Locator(".fold:not([open]), chart-figure:not(:has(svg))")).ToHaveCountAsync(0);
        await page.EvaluateAsync("dispatchEvent(new Event('afterprint'))");

        await Expect(page.Locator(".fold[open] h2")).ToHaveTextAsync(["Checks", "Inputs"]);
        Assert.Empty(browser.Errors);
    }

    [SkippableTheory]
    [InlineData(390)]
    [InlineData(1280)]
    public async Task A_printed_report_fits_the_paper_whatever_the_window(int width)
    {
        const string FindLostParts = """
            () => [
              ...[...document.querySelectorAll('table, .plot, pre')]
                .filter(part => part.getBoundingClientRect().right > document.body.getBoundingClientRect().right + 1),
              ...[...document.querySelectorAll('.plot')].filter(plot => ['width', 'height'].some(side => Math.abs(
                plot.querySelector('svg').getBoundingClientRect()[side] - plot.getBoundingClientRect()[side]) > 2)),
            ].map(part => part.closest('section').id)
            """;
        await using var browser = await Browser.StartAsync();
        var page = await browser.OpenAsync(WriteReport($"print-{width}", SampleOutcome.Large()), width);

        // A browser lets the page prepare in the window, and then lays it out at the width of A4 within its margins.
        await page.EvaluateAsync("dispatchEvent(new Event('beforeprint'))");
        Task<int[]> MeasureAsync() => page.Locator(".plot").EvaluateAllAsync<int[]>("p => p.map(e => e.offsetWidth)");
        var prepared = await MeasureAsync();
        await page.SetViewportSizeAsync(717, 900);
        await page.EmulateMediaAsync(new() { Media = Media.Print });

        Assert.Equal(prepared, await MeasureAsync());
        Assert.Empty(await page.EvaluateAsync<string[]>(FindLostParts));
        var body = (await page.Locator("body").BoundingBoxAsync())!;
        Assert.Equal(717 - body.X - body.Width, body.X, tolerance: 1);
    }

    [SkippableFact]
    public async Task What_remains_at_risk_in_the_main_example_is_on_the_first_screen()
    {
        await using var browser = await Browser.StartAsync();
        using var folder = new TempFolder();
        await File.WriteAllBytesAsync(folder["campaign.yaml"], ExampleCampaigns.Read("balance"));
        const string Sweep = "sweep.bridge.bucketCapacity=[12M USD]";
        await ConsoleRun.RunAsync("run", folder["campaign.yaml"], "--runs", folder.Path, "--id", "run", "--set", Sweep);

        var page = await browser.OpenAsync(new Uri(folder["run/report.html"]));

        await Expect(page.Locator(".theft svg")).ToHaveCountAsync(2);
        await Browser.SaveScreenshotAsync(page, "first-balance");
        var risk = page.Locator("#first-screen dt:text('Still at risk') + dd");
        Assert.InRange(await risk.EvaluateAsync<double>("row => row.getBoundingClientRect().bottom"), 1, 800);
    }

    private static async Task<byte[]> SaveImageAsync(ILocator chart)
    {
        var download = await chart.Page.RunAndWaitForDownloadAsync(() => chart.GetByText("Save image").ClickAsync());
        return await File.ReadAllBytesAsync(await download.PathAsync());
    }

    private static RunOutcome CreateSample(string name) =>
        name == "large" ? SampleOutcome.Large() : Samples.All[name]();

    private static Uri WritePlot(string name, Plot plot)
    {
        using var html = new MemoryStream();
        var section = new ReportSection(name, name) { Charts = [new Chart(name, name, "", [plot])] };
        new PlotDocument { EngineVersion = "1", Sections = [section] }.Write(html);
        return WritePage(name, html.ToArray());
    }

    private static Uri WriteReport(string name, RunOutcome outcome) =>
        WritePage(name, Samples.Bytes(ReportFormats.Find("html"), outcome));

    private static Uri WritePage(string name, byte[] html)
    {
        var folder = Path.Combine(AppContext.BaseDirectory, "artifacts");
        Directory.CreateDirectory(folder);
        var file = Path.Combine(folder, name + ".html");
        File.WriteAllBytes(file, html);
        return new Uri(file);
    }

    private sealed class PlotDocument : HtmlDocument;
}
