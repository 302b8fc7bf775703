using System.Globalization;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Starters.Lending;

/// <summary>The names and values of a book's terms in campaign files and forms.</summary>
public static class TermText
{
    /// <summary>Returns the name of a term without its asset or mode, such as "supply cap".</summary>
    public static string GetName(BookSetting setting) =>
        (setting is { Mode: not null, Asset: { } member } ? $"{member} " : "")
        + DisplayNames.FromTerm(setting.TermName);

    /// <summary>Returns the name of the asset or mode to which a term belongs.</summary>
    public static string GetOwner(BookSetting setting) => setting.Mode is { } mode ? $"{mode} mode" : setting.Asset!;

    /// <summary>Formats a value for a campaign. A change accepts it too, except for a cap of 0.</summary>
    /// <remarks>An asset's cap is in tokens.</remarks>
    public static string FormatValue(BookSetting setting, double value) => setting.Term switch
    {
        _ when value is Quantity.None => Quantity.NoneText,
        BookTerm.SupplyCap or BookTerm.BorrowCap => value.ToString("G15", CultureInfo.InvariantCulture),
        BookTerm.DebtCap or BookTerm.Price => StarterYaml.ExactDollars(value),
        BookTerm.Frozen or BookTerm.Borrowable or BookTerm.Collateral => value != 0 ? "true" : "false",
        BookTerm.RateBase or BookTerm.RateSlope or BookTerm.RateSlopeHigh => $"{StarterYaml.Percent(value)}/yr",
        _ => StarterYaml.Percent(value),
    };
}
