using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

public sealed class SeriesFilesTests : IDisposable
{
    private const string Prices = "date,close\n2023-01-01,1\n2023-01-02,2\n2023-01-03,4\n";

    private static readonly string Cases = Path.Combine(Corpus.Root, "tests", "cases", "prices");

    private readonly string _outside = Directory.CreateTempSubdirectory("series").FullName;
    private readonly string _folder;

    public SeriesFilesTests()
    {
        _folder = Directory.CreateDirectory(Path.Combine(_outside, "campaign")).FullName;
        foreach (var file in Directory.GetFiles(Cases))
        {
            File.Copy(file, Path.Combine(_folder, Path.GetFileName(file)));
        }
    }

    public void Dispose() => Directory.Delete(_outside, recursive: true);

    [Fact]
    public void A_file_with_an_extra_day_gives_the_same_series_as_files_cut_to_the_same_days()
    {
        var text = File.ReadAllText(Path.Combine(_folder, "two-files.yaml"));
        var (joined, _) = Bind(text);
        var btc = Path.Combine(_folder, "btc-193-days.csv");
        File.WriteAllLines(btc, File.ReadAllLines(btc)[..^1]);
        var (cut, _) = Bind(text);

        Assert.Equal(CanonicalText.From(cut!.Text), CanonicalText.From(joined!.Text));
        Assert.Empty(cut.Warnings);
        Assert.Contains("dropped 1 of", Assert.Single(joined.Warnings).Message, StringComparison.Ordinal);
        Assert.Contains("# btc-193-days.csv: dropped 1 of", joined.Text, StringComparison.Ordinal);

        // Computed from the common dates of the two files with the statistics module of Python.
        Assert.Equal(0.879377, Correlation(joined), 1e-5);
    }

    [Theory]
    [InlineData("replay-market", "{file: yyyymmdd.csv}", 119)]
    [InlineData("bootstrap-market", "{file: yyyymmdd.csv, from: 2023-01-11}", 109)]
    [InlineData("replay-market", "{file: day-first.csv, from: 2023-01-11, to: 2023-02-01}", 21)]
    public void Files_with_and_without_opens_are_aligned_bar_by_bar(string kind, string second, int bars)
    {
        var (campaign, _) = Bind(Markets(kind, "yfinance.csv", second));
        Assert.All(campaign!.Instances, market => Assert.Equal(bars, market.Series!.Count));
        Assert.Equal(1, Correlation(campaign), 1e-6);
    }

    [Fact]
    public void A_gap_is_held_only_in_the_file_that_has_it()
    {
        Assert.Contains("bars are missing", Errors("yfinance.csv", "yahoo-null-rows.csv"), StringComparison.Ordinal);
        var (both, _) = Bind(Markets("replay-market", "yfinance.csv", "{file: yahoo-null-rows.csv, gaps: hold}"));
        var (alone, _) = Bind(Markets("replay-market", "yfinance.csv"));
        Assert.NotNull(both!.Tables.Find(alone!.Tables.All.Single().Hash));
        Assert.Contains("held over", Assert.Single(both.Warnings).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_that_is_dated_one_bar_later_is_rejected_until_its_stamp_is_given()
    {
        var closes = File.ReadLines(Path.Combine(_folder, "yyyymmdd.csv")).Skip(1);
        File.WriteAllLines(Path.Combine(_folder, "late.csv"),
            closes.Select((line, day) => $"{new DateTime(2023, 1, 2).AddDays(day):yyyy-MM-dd},{line[9..]}"));

        Assert.Contains("SERIES_SHIFT: the times of late.csv appear to be 86400 s later",
            Errors("yfinance.csv", "late.csv"), StringComparison.Ordinal);
        var (corrected, _) = Bind(Markets("replay-market", "yfinance.csv", "{file: late.csv, stamp: end}"));
        Assert.Equal(1, Correlation(corrected!), 1e-6);
        var (confirmed, _) = Bind(Markets("replay-market", "yfinance.csv", "{file: late.csv, stamp: start}"));
        Assert.Contains(confirmed!.Warnings, warning => warning.Code == "SERIES_SHIFT");
    }

    [Theory]
    [InlineData(1, "", "", "set stamp to end for late.csv; if the lag is real, write stamp: start for late.csv")]
    [InlineData(1, ", stamp: start", "", "set stamp to end for late.csv")]
    [InlineData(0, ", stamp: end", "", "remove the option stamp from early.csv")]
    [InlineData(1, ", stamp: end", "", "remove the option stamp from early.csv and set stamp to end for late.csv")]
    [InlineData(1, ", stamp: end", ", stamp: start", "remove the option stamp from early.csv and set stamp to end")]
    [InlineData(2, "", ", stamp: end", "move the times in late.csv back by 86400 s")]
    [InlineData(3, "", "", "move the times in late.csv back by 259200 s")]
    [InlineData(7, "", "", "move the times in late.csv back by 604800 s")]
    public void A_shift_is_rejected_with_the_change_that_aligns_the_files(
        int days, string earlyOptions, string lateOptions, string change)
    {
        WriteRandomWalk("early.csv", seed: 1, TimeSpan.FromDays(1), shift: 0);
        WriteRandomWalk("late.csv", seed: 1, TimeSpan.FromDays(1), shift: days);
        var early = $"{{file: early.csv{earlyOptions}}}";
        var late = $"{{file: late.csv{lateOptions}}}";

        foreach (var (campaign, errors) in new[] { BindReplay(early, late), BindReplay(late, early) })
        {
            Assert.Null(campaign);
            Assert.Contains($"to align them, {change}", errors, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void A_time_zone_with_the_wrong_sign_is_rejected()
    {
        WriteRandomWalk("utc.csv", seed: 1, TimeSpan.FromHours(1), shift: 0);
        WriteRandomWalk("tokyo.csv", seed: 1, TimeSpan.FromHours(1), shift: 9);

        Assert.Contains("add 18 h to the timeZone offset of tokyo.csv",
            Errors("utc.csv", "{file: tokyo.csv, timeZone: '-09:00'}"), StringComparison.Ordinal);
        var (aligned, _) = BindReplay("utc.csv", "{file: tokyo.csv, timeZone: '+09:00'}");
        Assert.Equal(1, Correlation(aligned!), 1e-6);
    }

    [Theory]
    [InlineData(1), InlineData(24)]
    public void Independent_files_are_not_reported_as_shifted(int barHours)
    {
        var files = Enumerable.Range(0, 16)
            .Select(seed => WriteRandomWalk($"{seed}.csv", seed, TimeSpan.FromHours(barHours), shift: 0))
            .Select(path => PriceFile.Read(path, new()));
        Assert.Empty(new PriceJoin([.. files]).FindTimeShifts());
    }

    [Fact]
    public void Unrelated_periods_need_join_none()
    {
        const string January = "{file: yfinance.csv, to: 2023-02-01}";
        Assert.Contains(
            "SERIES_JOIN", Errors(January, "{file: yfinance.csv, from: 2023-03-01}"), StringComparison.Ordinal);
        var (campaign, _) = Bind(
            Markets("replay-market", January, "{file: yfinance.csv, from: 2023-03-01, join: none}"));
        Assert.Equal([31, 61], campaign!.Instances.Select(market => market.Series!.Count));
        Assert.Empty(campaign.Warnings);
    }

    [Theory]
    [InlineData("bootstrap-market", "yyyymmdd.csv, block: 3d")]
    [InlineData("bootstrap-market", "june-2022")]
    [InlineData("replay-market", "yyyymmdd.csv, startAt: random")]
    public void Markets_that_would_use_different_dates_get_a_warning(string kind, string second) =>
        Assert.Equal("SERIES_JOIN", Assert.Single(Bind(Markets(kind, "yfinance.csv", second)).Campaign!.Warnings).Code);

    [Fact]
    public void Overrides_apply_before_files_are_read_and_joined()
    {
        var text = Markets("replay-market", "{file: yfinance.csv}", "june-2022");
        var (campaign, _) = Bind(text, null, "m0.series.from=2023-04-01", "m1.series=day-first.csv");
        Assert.Equal([30, 30], campaign!.Instances.Select(market => market.Series!.Count));
    }

    [Fact]
    public void A_bound_campaign_needs_its_tables_and_they_must_cover_the_same_times()
    {
        var (first, _) = Bind(Markets("replay-market", "{file: yfinance.csv, to: 2023-01-11}"));
        var (second, _) = Bind(Markets("replay-market", "{file: yfinance.csv, from: 2023-04-21}"));
        Assert.Equal([first!.Tables.All.Single().Hash], TableReferences.Find(first.Text));
        Assert.Contains("TABLE_MISSING", Bind(first.Text).Errors, StringComparison.Ordinal);

        var tables = new TableSet([.. first.Tables.All, .. second!.Tables.All]);
        var references = tables.All.Select(table => table.Reference);
        var mismatched = Encoding.UTF8.GetBytes(Markets("replay-market", [.. references]));
        var problems = new DiagnosticBag();
        Assert.Null(CampaignFile.Read("c", mismatched, BuiltInComponents.Catalog, problems, tables));
        Assert.Equal("SERIES_JOIN", Assert.Single(problems.Sorted()).Code);
    }

    [SkippableFact]
    public void A_campaign_reads_no_file_outside_its_folder_unless_that_is_allowed()
    {
        Skip.If(OperatingSystem.IsWindows(), "needs Unix symbolic links");
        var secret = Path.Combine(_outside, "secret.csv");
        File.WriteAllText(secret, Prices);
        Directory.CreateSymbolicLink(Path.Combine(_folder, "exit"), Directory.CreateDirectory(_folder + "2").FullName);
        File.WriteAllText(Path.Combine(_folder + "2", "sibling.csv"), Prices);
        File.CreateSymbolicLink(Path.Combine(_folder, "link.csv"), secret);

        // Textually, this target is campaign/secret.csv. The operating system follows "exit" before "..".
        File.CreateSymbolicLink(Path.Combine(_folder, "dots.csv"), "exit/../secret.csv");
        File.WriteAllText(Path.Combine(_folder, "secret.csv"), Prices);

        string[] names =
            ["../secret.csv", secret, "link.csv", "dots.csv", "exit/../secret.csv", "../campaign2/sibling.csv"];
        foreach (var name in names)
        {
            Assert.Contains("INPUT_FOLDER", Errors(name), StringComparison.Ordinal);
            Assert.Contains("INPUT_FOLDER", Errors($"{{file: {name}}}"), StringComparison.Ordinal);
            Assert.Equal("", Bind(Markets("replay-market", name), _outside).Errors);
        }
    }

    [Fact]
    public void Errors_do_not_reveal_whether_a_file_outside_exists()
    {
        var absent = Errors("../probe");
        File.WriteAllText(Path.Combine(_outside, "probe"), Prices);
        Assert.Equal(absent, Errors("../probe"));
    }

    [SkippableFact]
    public void Links_to_devices_and_link_loops_are_rejected()
    {
        Skip.If(OperatingSystem.IsWindows(), "needs Unix symbolic links");
        File.CreateSymbolicLink(Path.Combine(_folder, "loop"), "loop");
        var device = File.CreateSymbolicLink(Path.Combine(_folder, "device"), "/dev/zero").FullName;
        Assert.Contains("INPUT_FOLDER", Errors("{file: loop}"), StringComparison.Ordinal);
        Assert.Contains("not a regular file",
            Assert.Throws<PriceFileException>(() => PriceFile.Read(device, new())).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("hunter2")]
    [InlineData("user,hunter2\nuser,hunter2\nuser,hunter2\nuser,hunter2")]
    [InlineData("time,close\nhunter2,1\nhunter2,1\nhunter2,1")]
    [InlineData("time,close\n20230101,hunter2\n20230102,hunter2\n20230103,hunter2")]
    public void Errors_do_not_quote_a_file_that_contains_no_prices(string text)
    {
        File.WriteAllText(Path.Combine(_folder, "secret"), text);
        var errors = Errors("{file: secret}");
        Assert.NotEmpty(errors);
        Assert.DoesNotContain("hunter2", errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("blak-thursday-2020", "is not a built-in series (did you mean 'black-thursday-2020'?)")]
    [InlineData("table:1234", "is not a built-in series")]
    [InlineData("{file: yfinance.csv, gaps: fill}", "write refuse or hold")]
    [InlineData("{file: yfinance.csv, colse: 2}", "did you mean 'close'?")]
    public void An_invalid_series_is_rejected_before_the_run(string series, string message) =>
        Assert.Contains(message, Errors(series), StringComparison.Ordinal);

    [Fact]
    public void Ticks_need_not_divide_the_bars() => Assert.NotNull(
        Bind(Markets("replay-market", "ftx-2022"), null, "scenario.tick=700s", "scenario.horizon=7000s").Campaign);

    private static double Correlation(Campaign campaign)
    {
        var returns = campaign.Instances.Select(market =>
            Enumerable.Range(0, market.Series!.Count).Select(bar => market.Series[bar].Return).ToArray()).ToArray();
        return Moments.Correlation(returns[0], returns[1]);
    }

    private static string Markets(string kind, params string[] series) =>
        "version: 1\ncampaign: markets\npaths: 8\nscenario:\n  horizon: 2d\n  tick: 1d\n  instances:\n"
        + string.Concat(series.Select((value, i) => $"    m{i}: {{kind: {kind}, series: {value}}}\n"));

    /// <summary>Writes 200 closes that depend only on the seed, dated a number of bars late.</summary>
    private string WriteRandomWalk(string name, int seed, TimeSpan step, int shift)
    {
        var lines = new List<string> { "date,close" };
        var price = 100_000;
        for (var bar = 0; bar < 200; bar++)
        {
            price += (sbyte)SHA256.HashData([(byte)seed, (byte)bar])[0];
            lines.Add($"{new DateTime(2023, 1, 1) + step * (bar + shift):s},{price}");
        }

        var path = Path.Combine(_folder, name);
        File.WriteAllLines(path, lines);
        return path;
    }

    private (Campaign? Campaign, string Errors) BindReplay(params string[] series) =>
        Bind(Markets("replay-market", series));

    private string Errors(params string[] series) => Bind(Markets("replay-market", series)).Errors;

    private (Campaign? Campaign, string Errors) Bind(string text, string? prices = null, params string[] overrides)
    {
        var problems = new DiagnosticBag();
        var source = CampaignSource.Open(
            Path.Combine(_folder, "c.yaml"), Encoding.UTF8.GetBytes(text), BuiltInComponents.Catalog, problems, prices);
        return (source?.Bind(overrides, problems), problems.ToString());
    }
}
