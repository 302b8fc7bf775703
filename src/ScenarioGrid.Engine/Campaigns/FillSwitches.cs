using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The switches that fill the caps of a kind, as its risk terms declare them.</summary>
internal static class FillSwitches
{
    /// <summary>Returns the name of the switch that fills a parameter, or null if that is not such a cap.</summary>
    public static string? Find(ComponentKind kind, string parameter)
    {
        if (kind.IndexOf(parameter) is not (>= 0 and var index)
            || kind.Parameters[index].RiskTerm is not { IsBound: true, UsedIf: { } name })
        {
            return null;
        }

        // With several assets, only a switch of its own fills an asset's cap. The lender's switch sets its default.
        var hasSeveralAssets = kind.Data.Any(data => data is PositionBook { Pricing: not null });
        return hasSeveralAssets && IsTermOfBook(parameter) && !IsTermOfBook(name) ? null : name;
    }

    /// <summary>Returns the switch of the cap that must be filled if a related parameter varies, or null.</summary>
    public static string? FindRequired(ComponentKind kind, string parameter)
    {
        // A market's margin also applies to the positions that its cap still admits.
        var markets = kind.Data.OfType<MarginBook>().SelectMany(book => book.Markets.Where(book.IsNamed));
        var settings = markets.SelectMany(market => MarketSetting.List(market.Name));
        if (settings.FirstOrDefault(candidate => candidate.Key == parameter) is { } setting)
        {
            return MarketSetting.GetFillKey(setting.Market);
        }

        var term = kind.IndexOf(parameter) is >= 0 and var index ? kind.Parameters[index].RiskTerm : null;
        return term is { IsBound: false, UsedIf: { } name } && List(kind).Contains(name) ? name : null;
    }

    /// <summary>Returns true if a key of an instance belongs to an asset or a mode of its book.</summary>
    public static bool IsTermOfBook(string key) => key.Split('.')[0] is "assets" or "modes";

    /// <summary>Returns the names of all switches of a kind that fill a cap.</summary>
    public static IEnumerable<string> List(ComponentKind kind)
    {
        var names = kind.Parameters.Select(p => p.RiskTerm is { IsBound: true } cap ? cap.UsedIf : null).ToHashSet();
        return kind.Parameters.Select(parameter => parameter.Name).Where(names.Contains);
    }

    /// <summary>Returns the name of a lender's own switch for one type of its book's caps, or null.</summary>
    public static string? FindCommon(ComponentKind kind, BookTerm cap)
    {
        // A lender's own parameters precede those that its book adds.
        var ownCap = cap == BookTerm.DebtCap ? BookTerm.BorrowCap : cap;
        var terms = kind.Parameters.Select(parameter => parameter.RiskTerm);
        return terms.FirstOrDefault(term => term is { IsBound: true } && term.BookTerm == ownCap)?.UsedIf;
    }
}
