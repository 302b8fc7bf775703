using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Numerics;
using static System.FormattableString;

namespace ScenarioGrid.Tests.Engine.Inputs.DataFormats;

/// <summary>Tests of bids and asks, and of the search for arbitrage.</summary>
public sealed class OptionQuoteFileTests : IDisposable
{
    private const string Surface = "kind: volatility-surface, quotes: {file: data.csv";
    private const string June = "2026-06-05T08:00:00Z,2026-06-26T08:00:00Z,3000";
    private const string July = "2026-06-05T08:00:00Z,2026-07-31T08:00:00Z,3000";

    private static readonly int[] Strikes = [2600, 2700, 2800, 2900, 3000, 3100, 3200, 3300, 3400];

    private readonly MarketDataFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    /// <summary>Every spread contains a volatility of 60 %, but the asks in the money are a tenth too high.</summary>
    [Fact]
    public void Wide_spreads_in_the_money_do_not_spoil_the_fit()
    {
        static string Quote(int strike, string type)
        {
            var stdDev = 0.6 * Math.Sqrt(21 / 365.0);
            var d1 = Math.Log(3000.0 / strike) / stdDev + stdDev / 2;
            var call = 3000 * Gaussian.Cdf(d1) - strike * Gaussian.Cdf(d1 - stdDev);
            var price = type == "call" ? call : call - 3000 + strike;
            var isInTheMoney = type == "call" == strike < 3000;
            return Invariant($"{June},{strike},{type},{0.999 * price:F4},{(isInTheMoney ? 1.1 : 1.001) * price:F4}");
        }

        var rows = Strikes.SelectMany(strike => new[] { Quote(strike, "call"), Quote(strike, "put") });
        _folder.Write(rows.Prepend("time,expiry,forward,strike,type,bid,ask"));

        var campaign = _folder.Bind(Surface + ", priceUnit: usd}");

        Assert.Equal(Strikes.Length, MarketDataFolder.Figure(campaign, "quotes"));
        Assert.InRange(MarketDataFolder.Figure(campaign, "fitError"), 0, 0.002);
        Assert.Empty(GetArbitrageWarnings());
    }

    [SkippableFact]
    public void A_real_chain_of_bids_and_asks_is_fitted_within_1_7_points()
    {
        _folder.CopyRealData("outside/deribit-btc-bid-ask-2026-02-04.csv");

        var campaign = _folder.Bind(Surface + ", priceUnit: coin}");

        Assert.InRange(MarketDataFolder.Figure(campaign, "fitError"), 0, 0.017);
    }

    /// <summary>At 63 %, the butterfly of 2900, 3000 and 3100 costs -8 USD. Its centre is in line 6.</summary>
    [Theory]
    [InlineData(0.6, 0, false)]
    [InlineData(0.63, 0, true)]
    [InlineData(0.63, 0.01, false)]
    public void A_butterfly_is_reported_if_it_pays_after_the_spreads(double centre, double spread, bool isReported)
    {
        string Quote(int strike, double mid) => Invariant($"{June},{strike},{mid - spread},{mid + spread}");
        var rows = Strikes.Select(strike => Quote(strike, strike == 3000 ? centre : 0.6));
        _folder.Write(rows.Prepend("time,expiry,forward,strike,iv_bid,iv_ask"));

        _folder.Bind(Surface + "}");

        Assert.Equal(isReported ? [6] : [], GetArbitrageWarnings().Select(warning => warning.Line));
    }

    /// <summary>Over 56 days, a volatility of 36.7 % has the same variance as 60 % over 21 days.</summary>
    [Theory]
    [InlineData(0.38, false)]
    [InlineData(0.34, true)]
    public void A_later_call_that_is_cheaper_is_reported(double laterVolatility, bool isReported)
    {
        var later = Strikes.Select(strike => Invariant($"{July},{strike},{laterVolatility}"));
        _folder.Write(["time,expiry,forward,strike,iv", .. Strikes.Select(strike => $"{June},{strike},0.6"), .. later]);

        _folder.Bind(Surface + "}");

        Assert.Equal(isReported, GetArbitrageWarnings().Any());
    }

    /// <summary>The call at 2,600 is worth at least 400 USD, and its neighbours cover it for 445 USD.</summary>
    [Theory]
    [InlineData(420, 440, false)]
    [InlineData(370, 380, true)]
    [InlineData(700, 720, true)]
    public void A_call_in_the_money_is_checked_although_the_put_is_fitted(int bid, int ask, bool isReported)
    {
        string[] puts = [$"{June},2500,put,19,21", $"{June},2600,put,33,35", $"{June},2700,put,54,56"];
        string[] calls = [$"{June},2500,call,510,530", $"{June},2600,call,{bid},{ask}", $"{June},2700,call,350,360"];
        string[] others = [$"{June},3000,call,170,174", $"{June},3300,call,66,70", $"{June},3500,call,32,36"];
        _folder.Write(["time,expiry,forward,strike,type,bid,ask", .. puts, .. calls, .. others]);

        _folder.Bind(Surface + ", priceUnit: usd}");

        Assert.Equal(isReported, GetArbitrageWarnings().Any());
    }

    private IEnumerable<Diagnostic> GetArbitrageWarnings() =>
        _folder.Problems.Warnings.Where(warning => warning.Code == "ARBITRAGE");
}
