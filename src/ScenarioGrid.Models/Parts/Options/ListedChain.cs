using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.Options;
using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Parts.Options;

/// <summary>The options that the accounts of a file hold, in the order of expiry and strike.</summary>
public sealed class ListedChain
{
    private static readonly ConditionalWeakTable<OptionDesk, ListedChain> Cache = [];

    private readonly Dictionary<DeskOption, int> _indices;

    private ListedChain(DeskHoldings holdings)
    {
        Spot = holdings.Spot;
        var contracts = holdings.Options.Select(ToContract).Distinct();
        Contracts = [.. contracts.OrderBy(option => (option.Years, option.Strike, option.CallPutSign))];
        _indices = Contracts.Index().ToDictionary(contract => contract.Item, contract => contract.Index);

        // Quotes of one expiry can differ in their forward, because they were not all taken at the same moment.
        var expiries = Contracts.Index().GroupBy(contract => contract.Item.Years).Select(expiry => new ListedExpiry(
            expiry.First().Index, expiry.Count(), expiry.Key, expiry.Average(contract => contract.Item.Forward)));
        Expiries = [.. expiries];
    }

    /// <summary>The price of the underlying at the time of the quotes.</summary>
    public double Spot { get; }

    /// <summary>The contracts with their quotes.</summary>
    public IReadOnlyList<DeskOption> Contracts { get; }

    /// <summary>The expiries, the earliest first.</summary>
    public IReadOnlyList<ListedExpiry> Expiries { get; }

    /// <summary>Returns the chain of a file.</summary>
    public static ListedChain Get(OptionDesk desk) => Cache.GetValue(desk, file => new ListedChain(file.Holdings));

    /// <summary>Returns the options of one of the file's accounts, with sizes in coins times a factor.</summary>
    public Holding[] GetHoldings(DeskHoldings account, double factor = 1)
    {
        ArgumentNullException.ThrowIfNull(account);
        var held = account.Options.Select(option => new Holding(_indices[ToContract(option)], option.Size * factor));
        return [.. held.OrderBy(holding => holding.Contract)];
    }

    private static DeskOption ToContract(DeskOption option) => option with { Size = 1 };
}

/// <summary>An expiry of a <see cref="ListedChain"/>.</summary>
/// <param name="First">The index of its first contract.</param>
/// <param name="Count">The number of its contracts.</param>
/// <param name="Years">The time to expiry at the time of the quotes.</param>
/// <param name="Forward">The forward price.</param>
public readonly record struct ListedExpiry(int First, int Count, double Years, double Forward);
