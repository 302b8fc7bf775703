using System.Text.Json;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

public class SeriesCommandTests
{
    private const string Eth = "time,close\n1970-01-01 00:00,100\n1970-01-01 01:00,200\n1970-01-01 02:00,100\n"
        + "1970-01-01 03:00,200\n1970-01-01 04:00,800\n";

    private const string Btc = "time,close\n1970-01-01 00:00,10\n1970-01-01 01:00,20\n1970-01-01 02:00,10\n"
        + "1970-01-01 04:00,80\n1970-01-01 05:00,40\n";

    [Fact]
    public async Task Each_file_gets_one_column_of_statistics()
    {
        using var folder = new TempFolder();
        var (eth, btc) = Files(folder);
        var ended = (await ConsoleRun.RunAsync("series", eth, btc, "-o", "json")).Expect(ExitCode.Ok);
        Assert.Contains("btc.csv: dropped 1 of 5 rows", Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
        using var json = JsonDocument.Parse(ended.Out);
        JsonElement Of(string statistic, int file) => json.RootElement.EnumerateArray()
            .Single(r => r.GetProperty("statistic").GetString() == statistic).GetProperty($"file{file}");

        Assert.Equal((eth, btc), (Of("file", 1).GetString(), Of("file", 2).GetString()));
        Assert.Equal((4, 2), (Of("returns", 1).GetInt32(), Of("returns", 2).GetInt32()));
        Assert.Equal((0, 1), (Of("missing bars", 1).GetInt32(), Of("missing bars", 2).GetInt32()));
        Assert.Equal(
            Math.Sqrt(19.0 / 16) * Math.Log(2) * Math.Sqrt(8760), Of("annual volatility", 1).GetDouble(), 1e-12);
        Assert.Equal(-0.5, Of("worst hour", 2).GetDouble());
        Assert.Equal(JsonValueKind.Null, Of("worst day", 2).ValueKind);
        Assert.Equal(2, Of("returns in common", 2).GetInt32());
        Assert.Equal(1, Of("correlation", 2).GetDouble(), 1e-15);
    }

    [Fact]
    public async Task A_single_file_in_a_date_range_has_no_correlations()
    {
        using var folder = new TempFolder();
        var (eth, _) = Files(folder);
        var table = (await ConsoleRun.RunAsync("series", eth, "--to", "1970-01-01 03:00")).Expect(ExitCode.Ok).Out;
        Assert.Matches("bars +3\n", table);
        Assert.Matches("last bar +1970-01-01 02:00:00\n", table);
        Assert.DoesNotContain("correlation", table, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_invalid_file_or_date_prints_one_line_and_exits_with_2()
    {
        using var folder = new TempFolder();
        var none = (await ConsoleRun.RunAsync("series", folder["none.csv"])).Expect(ExitCode.Usage);
        Assert.EndsWith("none.csv: there is no such file", Assert.Single(none.ErrorLines), StringComparison.Ordinal);
        Assert.Empty(none.Out);

        var (eth, _) = Files(folder);
        var date = (await ConsoleRun.RunAsync("series", eth, "--from", "noon")).Expect(ExitCode.Usage);
        Assert.Contains("'noon' is not a date; write 2020-03-12", date.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_option_applies_to_all_files_or_to_one_file_each()
    {
        var wide = Repository.Path("tests", "cases", "prices", "unnamed-index.csv");
        var yahoo = Repository.Path("tests", "cases", "prices", "yfinance.csv");
        var unnamed = (await ConsoleRun.RunAsync("series", wide)).Expect(ExitCode.Usage);
        Assert.Contains("(columns: WETH, USDC)", unnamed.Error, StringComparison.Ordinal);

        var both = (await ConsoleRun.RunAsync("series", wide, yahoo, "--close", "WETH", "--close", "auto")).Expect(
            ExitCode.Ok);
        Assert.Matches("correlation +1 +1\n", both.Out);
        Assert.Empty(both.Error);
        (await ConsoleRun.RunAsync("series", wide, "--close", "WETH", "--close", "USDC")).Expect(ExitCode.Usage);
    }

    private static (string Eth, string Btc) Files(TempFolder folder)
    {
        File.WriteAllText(folder["eth.csv"], Eth);
        File.WriteAllText(folder["btc.csv"], Btc);
        return (folder["eth.csv"], folder["btc.csv"]);
    }
}
