using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Models.Portfolios;

/// <summary>An invented fund of twelve tokens and cash, with the files that describe it.</summary>
internal sealed class TwelveTokenFund : IDisposable
{
    public const int Count = 12;
    public const double Cash = 400_000;
    public const double CashTarget = 0.04;
    public const double Fee = 0.003;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scenariogrid-test-");

    public static IEnumerable<int> Tokens => Enumerable.Range(0, Count);

    public static string Holdings => string.Join('\n', Tokens.Select(GetRow)
        .Prepend("asset,amount,target").Append(Format($"cash,{Cash},{CashTarget}\n")));

    public static string GetName(int token) => $"T{token}";

    public static double GetPrice(int token) => 10.0 * (token + 1);

    public static double GetAmount(int token) => token == 3 ? 0 : 20_000.0 - 1000 * token;

    public static double GetTarget(int token) => token % 2 == 0 ? 0.1 : 0.06;

    public static double GetVolatility(int token) => 0.3 + 0.08 * token;

    public static double GetLiquidity(int token) => 20e6 + 10e6 * token;

    /// <summary>Returns the correlation of a one-factor model in which the first token is a hedge.</summary>
    public static double GetCorrelation(int first, int second)
    {
        static double GetLoading(int token) => token == 0 ? -0.3 : 0.4 + 0.04 * token;
        return first == second ? 1 : GetLoading(first) * GetLoading(second);
    }

    /// <summary>Loads the campaign. Its venues are listed in the reverse order of the holdings.</summary>
    /// <param name="holdings">The text of the file of holdings.</param>
    /// <param name="settings">Overrides, as on the command line.</param>
    public Campaign Load(string holdings, params string[] settings)
    {
        var pairs = Tokens.SelectMany(first => Tokens.Skip(first + 1), (first, second) => Format(
            $"    - {{between: [t{first}, t{second}], correlation: {GetCorrelation(first, second):0.######}}}"));
        var venues = string.Join(", ", Tokens.Reverse().Select(token => $"p{token}"));
        var path = Path.Combine(_folder.FullName, "fund.yaml");
        File.WriteAllText(Path.Combine(_folder.FullName, "holdings.csv"), holdings);
        File.WriteAllText(path, $$"""
            version: 1
            campaign: fund
            paths: 8
            scenario:
              horizon: 0.1s
              tick: 0.01s
              instances:
            {{string.Join('\n', Tokens.Select(DescribeMarket))}}
                fund: {kind: risk-parity-portfolio, holdings: holdings.csv, venues: [{{venues}}]}
              correlations:
            {{string.Join('\n', pairs)}}
            objectives:
              cost: minimise fund.tradingCost.mean
            """);
        return CampaignLoader.Load(path, BuiltInComponents.Catalog, settings);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static string Format(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    private static string GetRow(int token) => Format($"{GetName(token)},{GetAmount(token)},{GetTarget(token)}");

    private static string DescribeMarket(int token)
    {
        var market = Format($"spot: {GetPrice(token)} USD, volatility: {100 * GetVolatility(token):0.##} %/yr");
        var venue = Format($"market: t{token}, liquidity: {GetLiquidity(token)} USD, turnover: 0 /yr");
        return $"    t{token}: {{kind: gbm-market, {market}}}\n    p{token}: {{kind: constant-product-venue, {venue}}}";
    }
}
