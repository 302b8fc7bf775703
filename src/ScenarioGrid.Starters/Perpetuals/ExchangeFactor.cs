using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Margin;

namespace ScenarioGrid.Starters.Perpetuals;

/// <summary>A price that an <see cref="ExchangeStarter"/> simulates, with the markets that follow it.</summary>
/// <param name="Name">The name of a market, or of a factor in the file of markets.</param>
/// <param name="Price">The mark price of the market of that name, or 1.</param>
/// <param name="Interest">The positions of all markets that follow it.</param>
public sealed record ExchangeFactor(string Name, double Price, OpenInterest Interest)
{
    /// <summary>The number of markets that get their own price. With eight, errors were at most 2 % on real books.
    /// </summary>
    private const int LargestMarkets = 8;

    /// <summary>True if the proposal changes the market of this name.</summary>
    public bool IsChanged { get; init; }

    /// <summary>True if one of those changes allows more leverage or open interest, or is a first cap.</summary>
    public bool IsLoosened { get; init; }

    /// <summary>True for Bitcoin and Ether. All other markets are assumed to be thin.</summary>
    internal bool IsMajor => MarginMarket.IsMajor(Name);

    /// <summary>The size of its crash and of its squeeze.</summary>
    internal double Move => GetMove(IsMajor);

    /// <summary>The indices of the markets that follow it.</summary>
    internal IReadOnlyList<int> Markets { get; private init; } = [];

    /// <summary>The start of the names of its instances and shocks.</summary>
    internal string Prefix => InstanceNames.Derive(Name, "m") + Ending;

    /// <summary>The suffix that distinguishes its prefix from that of a larger factor.</summary>
    private string Ending { get; init; } = "";

    /// <summary>Returns the largest and the changed markets, and the factors that the others follow.</summary>
    /// <exception cref="FormatException">A market cannot get the price factor that it needs.</exception>
    public static IReadOnlyList<ExchangeFactor> List(MarginBook book, MarginProposal? proposal)
    {
        ArgumentNullException.ThrowIfNull(book);
        var interests = book.GetOpenInterests();
        var changed = proposal?.Markets.ToList() ?? [];
        var active =
            book.FindActiveMarkets().Union(changed).OrderByDescending(index => interests[index].Total).ToList();
        var separated = active.Where(index => SafeName.IsFactor(book.Markets[index].Name)).Take(LargestMarkets)
            .Union(changed).Select(index => book.Markets[index].Name).ToHashSet();

        // A key that names a factor stands for all its markets, even if a market has that name too.
        separated.ExceptWith(book.Markets.Select(market => market.Factor));
        string GetFactor(MarginMarket market) => separated.Contains(market.Name) ? market.Name : market.Factor;

        var factors = new List<ExchangeFactor>();
        foreach (var markets in active.GroupBy(index => GetFactor(book.Markets[index])))
        {
            var own = book.IndexOfMarket(markets.Key);
            var interest = OpenInterest.Sum(markets.Select(index => interests[index]));
            var leads = markets.Contains(own) && interests[own].Total >= interest.Total / 2;
            var changes = proposal?.Changes.Where(change => change.Setting.Market == markets.Key).ToList() ?? [];
            factors.Add(new ExchangeFactor(markets.Key, leads ? book.Markets[own].MarkPrice : 1, interest)
            {
                Markets = [.. markets],
                IsChanged = leads && changes.Count > 0,
                IsLoosened = leads && changes.Exists(change => change.Loosens || change.AddsCap),
            });
        }

        Check(factors, changed.Select(index => book.Markets[index].Name));
        var endings = InstanceNames.GetEndings(factors.ConvertAll(factor => factor.Prefix));
        return [.. factors.Zip(endings, (factor, ending) => factor with { Ending = ending })];
    }

    /// <summary>Returns the size of a crash and of a squeeze of an exchange's market (assumed).</summary>
    internal static double GetMove(bool isMajor) => isMajor ? 0.2 : 0.4;

    private static void Check(List<ExchangeFactor> factors, IEnumerable<string> changedMarkets)
    {
        var separate = factors.Where(factor => factor.IsChanged).Select(factor => factor.Name);
        if (changedMarkets.Except(separate).FirstOrDefault() is { } shared)
        {
            throw new FormatException($"the changed market {shared} needs a price of its own, but a factor of other "
                + "markets has that name; rename the factor in the column 'follows'");
        }
    }
}
