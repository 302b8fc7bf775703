using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Models.Oracles;
using ScenarioGrid.Testing;
using static ScenarioGrid.Tests.Engine.Inputs.DataFormats.MarketDataFolder;

namespace ScenarioGrid.Tests.Engine.Inputs.DataFormats;

public sealed class FittedSurfaceFormatTests : IDisposable
{
    private const string Contract = "time,expiry,forward,strike,type";
    private const string Put = "2026-01-01,2026-01-31,100,90,put";

    private static readonly FittedSurface Truth = new(0.9, 0.6, 20, -0.45, 1.1, 0.35);

    private readonly MarketDataFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("iv", "")]
    [InlineData("price", "priceUnit: usd")]
    [InlineData("price", "priceUnit: coin")]
    public void The_fit_recovers_the_surface_that_generated_the_quotes(string column, string keys)
    {
        WriteQuotes(column, keys.EndsWith("usd", StringComparison.Ordinal) ? 2000 : 1, 3, 7, 14, 30, 60, 85);
        var campaign = Bind(keys);
        Assert.InRange(Figure(campaign, "maxFitError"), 0, 0.002);
        Assert.Equal(Truth.Skew, Figure(campaign, "skew"), 0.01);
        Assert.Equal(Truth.Curvature, Figure(campaign, "curvature"), 0.03);
        Assert.Equal(Truth.Decay, Figure(campaign, "decay"), 0.01);

        var surface = Create<VolatilitySurface>(campaign);
        new Harness(surface).Set(surface.MarketCurrentVariance, 0.25).Set(surface.MarketLongRunVariance, 0.25)
            .Set(surface.MarketStress, 1).Start();
        Assert.Equal(Truth.VolatilityAt(30 / 365.0, 0), surface.MonthVolatility.Span[0], 0.001);
        Assert.Equal(Figure(campaign, "skew"), surface.Skew.Span[0]);
    }

    [Fact]
    public void One_expiry_gives_a_nearly_flat_term_structure()
    {
        WriteQuotes("iv", 1, 30);
        var campaign = Bind("");
        Assert.InRange(Figure(campaign, "maxFitError"), 0, 0.002);
        Assert.Equal(Figure(campaign, "shortVolatility"), Figure(campaign, "longVolatility"), 0.03);
    }

    [Fact]
    public void A_poor_fit_and_unused_quotes_cause_warnings()
    {
        var zigzag = Enumerable.Range(90, 20).Select(k => $"2026-01-01,2026-01-31,100,{k},put,0.{4 + k % 2 * 3}");
        _folder.Write([$"{Contract},iv", .. zigzag, $"{Put},"]);
        Assert.InRange(Figure(Bind(""), "fitError"), 0.14, 0.16);
        var codes = _folder.Problems.Warnings.Select(warning => warning.Code).Order();
        Assert.Equal(["ARBITRAGE", "INPUT_DATA", "UNUSED_QUOTES"], codes);
    }

    [Fact]
    public void Repeated_quotes_and_redundant_columns_cause_warnings()
    {
        var quotes = Enumerable.Range(90, 20).Select(k => $"2026-01-01,2026-01-31,100,{k},put,0.5,0.6,0.7");
        _folder.Write([$"{Contract},iv,iv_bid,iv_ask", .. quotes, $"{Put},0.5,0.6,0.7"]);
        Bind("");
        Assert.Equal(["DUPLICATE_ROW", "UNUSED_COLUMN"], _folder.Problems.Warnings.Select(w => w.Code).Order());
    }

    [Theory]
    [InlineData($"{Contract},iv {Put},55", "", "OUT_OF_RANGE", 2)]
    [InlineData($"{Contract},iv_bid,iv_ask {Put},0.6,0.5", "", "CROSSED_QUOTE", 2)]
    [InlineData($"{Contract},iv 2026-02-01,2026-01-31,100,90,put,0.5", "", "OUT_OF_RANGE", 2)]
    [InlineData($"{Contract},price {Put},2.5", "priceUnit: coin", "OUT_OF_RANGE", 2)]
    [InlineData($"{Contract},price {Put},2.5", "", "MISSING_KEY", 9)]
    [InlineData($"{Contract},iv {Put},0.5", "", "QUOTE_COUNT", 9)]
    [InlineData($"{Contract},iv {Put},0.5", "time: 2026-01-02", "ROW_SELECTION", 9)]
    [InlineData($"asset,{Contract},iv BTC,{Put},0.5 ETH,{Put},0.5", "", "ROW_SELECTION", 9)]
    [InlineData($"{Contract} {Put}", "", "MISSING_COLUMN", 1)]
    public void Bad_input_gives_one_error_with_its_line(string rows, string keys, string code, int line)
    {
        _folder.Write(rows.Split(' '));
        _folder.TryBind($"kind: volatility-surface, quotes: {{file: data.csv, {keys}}}");
        Assert.Equal((code, line), (_folder.Error.Code, _folder.Error.Line));
    }

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData("asset: BTC, time: 2026-04-27")]
    [InlineData("asset: BTC, time: 2026-05-21")]
    [InlineData("asset: ETH")]
    public void Real_volatilities_and_prices_give_the_same_close_fit(string keys)
    {
        _folder.CopyRealData("deribit-options-2026.csv");
        var fromVolatilities = Bind(keys);
        var fromPrices = Bind(keys + ", priceUnit: coin");
        Assert.InRange(Figure(fromVolatilities, "fitError"), 0, 0.02);
        Assert.Equal(Figure(fromVolatilities, "skew"), Figure(fromPrices, "skew"), 0.02);
        Assert.Equal(Figure(fromVolatilities, "longVolatility"), Figure(fromPrices, "longVolatility"), 0.01);
    }

    private Campaign Bind(string keys) => _folder.Bind($"kind: volatility-surface, quotes: {{file: data.csv, {keys}}}");

    /// <summary>Writes calls and puts in turn, as volatilities or as prices with the given forward.</summary>
    private void WriteQuotes(string column, double priceUnit, params int[] expiries)
    {
        var lines = new List<string> { $"{Contract},{column}" };
        foreach (var days in expiries)
        {
            var years = days / 365.0;
            for (var step = -6; step <= 6; step++)
            {
                var logStrike = 0.2 * step * Math.Sqrt(years);
                var strike = Math.Exp(logStrike);
                var volatility = Truth.VolatilityAt(years, logStrike);
                var stdDev = volatility * Math.Sqrt(years);
                var d1 = stdDev / 2 - logStrike / stdDev;
                var call = Gaussian.Cdf(d1) - strike * Gaussian.Cdf(d1 - stdDev);
                var (type, price) = step % 2 == 0 ? ("call", call) : ("put", call - 1 + strike);
                var value = column == "iv" ? volatility : price * priceUnit;
                lines.Add(FormattableString.Invariant(
                    $"2026-01-01,{new DateOnly(2026, 1, 1).AddDays(days):O},2000,{2000 * strike},{type},{value}"));
            }
        }

        _folder.Write(lines);
    }
}
