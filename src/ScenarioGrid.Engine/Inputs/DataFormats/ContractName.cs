using System.Globalization;
using System.Text.RegularExpressions;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>A contract under Deribit's name, such as BTC-27MAR26-60000-P, BTC-27MAR26, BTC-PERPETUAL or BTC.</summary>
/// <remarks>
/// A settlement coin, as in SOL_USDC, is not part of the underlying. In a strike, d is the decimal point. The symbols
/// of ccxt, such as BTC/USD:BTC-260327-60000-P, are accepted too, as are Derive's BTC-20260327-60000-P and BTC-PERP.
/// </remarks>
/// <param name="Underlying">The underlying, in capitals.</param>
internal sealed partial record ContractName(string Underlying)
{
    /// <summary>The settlement coin if the name has one, and otherwise empty.</summary>
    public string Settlement { get; private init; } = "";

    /// <summary>Whether the contract is a perpetual future.</summary>
    public bool IsPerpetual { get; private init; }

    /// <summary>The start of the UTC day of the expiry in seconds since 1970, or null without an expiry.</summary>
    public double? ExpiryDay { get; private init; }

    /// <summary>The strike of an option in dollars per coin, or null for another contract.</summary>
    public double? Strike { get; private init; }

    /// <summary>Whether the contract is a call.</summary>
    public bool IsCall { get; private init; }

    /// <summary>Whether the name stands for the coin itself.</summary>
    public bool IsCoin => !IsPerpetual && ExpiryDay is null;

    /// <summary>Parses a name, ignoring case. Returns null if it is invalid.</summary>
    public static ContractName? Parse(string text)
    {
        if (Pattern().Match(ToDeribitName(text.ToUpperInvariant())) is not { Success: true, Groups: var parts })
        {
            return null;
        }

        var name = new ContractName(parts["underlying"].Value)
        {
            Settlement = parts["settlement"].Value,
            IsPerpetual = parts["perpetual"].Success,
            IsCall = parts["type"].Value == "C",
        };
        if (!parts["day"].Success)
        {
            return name;
        }

        var culture = CultureInfo.InvariantCulture;
        var date = $"{parts["day"].Value} {parts["month"].Value} 20{parts["year"].Value}";
        if (!DateTime.TryParseExact(date, "d MMM yyyy", culture, DateTimeStyles.None, out var day))
        {
            return null;
        }

        return name with
        {
            ExpiryDay = (day - DateTime.UnixEpoch).TotalSeconds,
            Strike = parts["strike"].Success ? double.Parse(parts["strike"].Value.Replace('D', '.'), culture) : null,
        };
    }

    /// <summary>Converts a name of ccxt or Derive, and returns any other text as it is.</summary>
    private static string ToDeribitName(string text)
    {
        var unified = UnifiedPattern().Match(text);
        if ((unified.Success ? unified : DerivePattern().Match(text)) is not { Success: true, Groups: var parts })
        {
            return text;
        }

        var settlement = parts["settlement"].Value;
        var underlying = parts["underlying"].Value + (settlement is "USDC" or "USDT" ? $"_{settlement}" : "");
        if (!parts["day"].Success)
        {
            return $"{underlying}-PERPETUAL";
        }

        var culture = CultureInfo.InvariantCulture;
        var option = parts["option"].Value.Replace('_', '.');
        return DateTime.TryParseExact($"20{parts["day"].Value}", "yyyyMMdd", culture, DateTimeStyles.None, out var day)
            ? $"{underlying}-{day.ToString("dMMMyy", culture).ToUpperInvariant()}{option}"
            : text;
    }

    [GeneratedRegex("^(?<underlying>[A-Z0-9]{1,20})/USD[CT]?:(?<settlement>[A-Z0-9]{1,20})"
        + @"(-(?<day>[0-9]{6})(?<option>-[0-9.]{1,25}-[CP])?)?\z")]
    private static partial Regex UnifiedPattern();

    [GeneratedRegex(@"^(?<underlying>[A-Z0-9]{1,20})-(PERP|20(?<day>[0-9]{6})(?<option>-[0-9._]{1,25}-[CP]))\z")]
    private static partial Regex DerivePattern();

    [GeneratedRegex("^(?<underlying>[A-Z0-9]{1,20})(_(?<settlement>USD[CT]))?(-(?<perpetual>PERPETUAL)"
        + "|-(?<day>[0-9]{1,2})(?<month>[A-Z]{3})(?<year>[0-9]{2})"
        + @"(-(?<strike>[0-9]{1,12}([D.][0-9]{1,12})?)-(?<type>[CP]))?)?\z")]
    private static partial Regex Pattern();
}
