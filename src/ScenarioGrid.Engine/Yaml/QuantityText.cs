using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Yaml;

/// <summary>A quantity as written in a campaign file: a number and a unit symbol.</summary>
/// <param name="Number">The number in the written unit (83 for <c>83 %</c>), with k, M or B applied.</param>
/// <param name="Unit">The unit symbol as written, or empty if there is none.</param>
/// <param name="UnitOffset">Index of the symbol in the text, or the length of the text if there is none.</param>
internal readonly partial record struct QuantityText(double Number, string Unit, int UnitOffset)
{
    /// <summary>The words in which screens print durations, with the symbol of each. Each also has a plural.</summary>
    public static IReadOnlyDictionary<string, string> TimeWords { get; } = new OrderedDictionary<string, string>
    {
        ["millisecond"] = "ms", ["second"] = "s", ["minute"] = "m", ["hour"] = "h", ["day"] = "d", ["week"] = "w",
        ["year"] = "yr",
    };

    /// <summary>
    /// Parses text such as <c>40M USD</c>, <c>93 %/yr</c>, <c>12s</c> or <c>0.80</c>. The letters k, M and B directly
    /// after the number multiply it by 1e3, 1e6 and 1e9, unless they begin a unit symbol. After a space, as in <c>5
    /// k</c>, the letter is a unit. <c>1.001k</c> is parsed as <c>1.001e3</c>, so it equals exactly 1001.
    /// The forms that screens print, such as <c>$60M</c> and <c>8 hours</c>, are read too.
    /// </summary>
    /// <param name="key">Name of the key, for messages.</param>
    /// <param name="text">The text of the value.</param>
    /// <param name="symbols">The symbols of all units. The caller must report an unknown symbol.</param>
    /// <returns>
    /// The quantity, or an error with its offset: <c>NUMBER_FORMAT</c>, <c>NOT_FINITE</c> or <c>RANGE</c>.
    /// </returns>
    public static Parsed<QuantityText> Parse(string key, string text, IReadOnlyCollection<string> symbols)
    {
        text = ToSymbols(text, symbols);
        var word = text.IndexOf(' ', StringComparison.Ordinal) is > 0 and var space ? text[..space] : text;
        if (NumberText.IsNotFinite(word))
        {
            return NumberText.NotFinite(key);
        }

        var length = NumberText.Scan(text, out var wholeLength);
        var rest = text[length..];
        var hasInvalidDigits = rest.Length > 0 && (char.IsDigit(rest[0]) || rest[0] is '.' or '_' or ',' or 'x' or 'X');
        if (length == 0 || (hasInvalidDigits && !symbols.Contains(rest.TrimEnd(' '))))
        {
            return NumberText.BadFormat with { Offset = Math.Min(length, Math.Max(0, text.Length - 1)) };
        }

        var exponent = Exponent(rest, symbols);
        var hasExponent = text.AsSpan(wholeLength, length - wholeLength).IndexOfAny('e', 'E') >= 0;
        if (exponent.Length > 0 && hasExponent)
        {
            return NumberText.BadFormat with { Offset = length };
        }

        var number = NumberText.ParseFinite(key, text[..length] + exponent);
        if (number.Error is { } error)
        {
            return error;
        }

        var unitOffset = length + (exponent.Length > 0 ? 1 : 0);
        while (unitOffset < text.Length && text[unitOffset] == ' ')
        {
            unitOffset++;
        }

        return new QuantityText(number.Value, text[unitOffset..].TrimEnd(' '), unitOffset);
    }

    /// <summary>Converts the number to another unit. For example, 57 with the factor 0.01 gives 0.57.</summary>
    /// <param name="factor">The positive conversion factor from the written unit to the target unit.</param>
    /// <remarks>
    /// If the inverse of the factor is an integer, the number is divided by it. 57 / 100 is the double nearest to 0.57,
    /// but 57 * 0.01 is not.
    /// </remarks>
    public double ConvertBy(double factor)
    {
        var inverse = Math.Round(1 / factor);
        return factor < 1 && 1 / inverse == factor ? Number / inverse : Number * factor;
    }

    /// <summary>Creates a <c>UNIT</c> error at the unit symbol, suggesting the nearest known symbol.</summary>
    public Fault UnknownUnit(IReadOnlyCollection<string> symbols) => Unit.Length > 0
        ? new("UNIT", $"{Diagnostic.Quote(Unit)} is not a unit{Suggestion.UnitText(Unit, symbols)}", UnitOffset)
        : new("UNIT", "a unit is missing", Math.Max(0, UnitOffset - 1));

    private static string Exponent(string rest, IReadOnlyCollection<string> symbols)
    {
        var standsAlone = rest.Length == 1 || (rest.Length > 1 && rest[1] == ' ');
        var isUnit = rest.Length > 1 && symbols.Contains(rest);
        var joinsUnit = rest.Length > 1 && symbols.Contains(rest[1..]);
        return isUnit || !(standsAlone || joinsUnit) ? "" : rest[0] switch
        {
            'k' => "e3",
            'M' => "e6",
            'B' => "e9",
            _ => "",
        };
    }

    private static string ToSymbols(string text, IReadOnlyCollection<string> symbols)
    {
        var plain = text.Contains('$') ? Dollars().Replace(text, "$1$2 USD$3") : text;
        if (LastWord().Match(plain) is not { Success: true } word
            || !TimeWords.TryGetValue(word.Groups[1].Value, out var symbol))
        {
            return plain;
        }

        // A word without a unit, such as a duration in years, stays as it was written for the message.
        var converted = plain[..word.Index] + symbol;
        return symbols.Any(known => known.EndsWith(symbol, StringComparison.Ordinal)
            && converted.EndsWith(known, StringComparison.Ordinal)) ? converted : plain;
    }

    [GeneratedRegex(@"\A([-+]?)\$([0-9][0-9.eE]*[kMB]?)(/[a-z]+)?\z")]
    private static partial Regex Dollars();

    [GeneratedRegex(@"(?<=[0-9 /])([a-z]{3,}?)s?\z")]
    private static partial Regex LastWord();
}
