using System.Globalization;

namespace ScenarioGrid.Engine.Yaml;

/// <summary>The strict parser of numbers and Boolean values in campaign files.</summary>
/// <remarks>
/// A number is <c>[+-]digits[.digits][(e|E)[+-]digits]</c> with ASCII digits and no needless leading zero. YAML readers
/// disagree about <c>010</c>, <c>0x10</c>, <c>1_000</c>, <c>1:30</c> and <c>yes</c>, so none of these is accepted.
/// </remarks>
internal static class NumberText
{
    private static readonly string[] NonFiniteWords = ["nan", "inf", "infinity"];

    internal static readonly Fault BadFormat = new("NUMBER_FORMAT", "write plain decimal digits");

    /// <summary>Reads a finite number.</summary>
    /// <param name="key">Name of the key, for messages.</param>
    /// <param name="text">The text of the value.</param>
    /// <returns>
    /// The number, or an error: <c>NUMBER_FORMAT</c>, <c>NOT_FINITE</c>, or <c>RANGE</c> if a non-zero number is
    /// smaller in magnitude than 5e-324.
    /// </returns>
    public static Parsed<double> ParseReal(string key, string text)
    {
        if (IsNotFinite(text))
        {
            return NotFinite(key);
        }

        var length = Scan(text, out _);
        return length > 0 && length == text.Length
            ? ParseFinite(key, text)
            : BadFormat with { Offset = GetErrorOffset(text, length) };
    }

    /// <summary>Reads an integer within bounds. <c>32k</c> means 32,000 and <c>1M</c> means one million.</summary>
    /// <param name="key">Name of the key, for messages.</param>
    /// <param name="text">The text of the value.</param>
    /// <param name="min">Smallest allowed number.</param>
    /// <param name="max">Largest allowed number.</param>
    /// <returns>The number, or an error: <c>NUMBER_FORMAT</c>, <c>NOT_FINITE</c> or <c>INT_RANGE</c>.</returns>
    public static Parsed<long> ParseInteger(string key, string text, long min, long max)
    {
        if (IsNotFinite(text))
        {
            return NotFinite(key);
        }

        var length = Scan(text, out var integerLength);
        var factor = text[length..] switch
        {
            "k" => 1000,
            "M" => 1_000_000,
            _ => 1,
        };
        if (length == 0 || length + (factor > 1 ? 1 : 0) != text.Length || integerLength != length)
        {
            return new Fault(BadFormat.Code, $"{key} needs a whole number; {BadFormat.Message}",
                GetErrorOffset(text, Math.Min(length, integerLength)));
        }

        var isLong = long.TryParse(
            text.AsSpan(0, length), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value);
        return isLong && Math.BigMul(value, factor) is var scaled && scaled >= min && scaled <= max
            ? (long)scaled
            : new Fault("INT_RANGE", FormattableString.Invariant($"{key} must be between {min} and {max}"));
    }

    /// <summary>Reads <c>true</c> or <c>false</c>. Anything else is a <c>BOOL_FORMAT</c> error.</summary>
    public static Parsed<bool> ParseBoolean(string text) => text switch
    {
        "true" => true,
        "false" => false,
        _ => new Fault("BOOL_FORMAT", "write true or false"),
    };

    /// <summary>Returns the length of the longest number at the start of a text, or 0 if there is none.</summary>
    /// <param name="text">The text.</param>
    /// <param name="integerLength">The length of the sign and digits before any decimal point or exponent.</param>
    internal static int Scan(ReadOnlySpan<char> text, out int integerLength)
    {
        var sign = text is ['-' or '+', ..] ? 1 : 0;
        var end = sign + CountDigits(text[sign..]);
        integerLength = end;
        var hasNeedlessZero = end > sign + 1 && text[sign] == '0';
        if (end == sign || hasNeedlessZero)
        {
            integerLength = 0;
            return 0;
        }

        if (end < text.Length && text[end] == '.' && CountDigits(text[(end + 1)..]) is > 0 and var fraction)
        {
            end += 1 + fraction;
        }

        if (end < text.Length && text[end] is 'e' or 'E')
        {
            var exponent = end + 1 < text.Length && text[end + 1] is '+' or '-' ? end + 2 : end + 1;
            var digits = CountDigits(text[exponent..]);
            end = digits > 0 ? exponent + digits : end;
        }

        return end;
    }

    /// <summary>Converts text that <see cref="Scan"/> accepts to a finite number.</summary>
    internal static Parsed<double> ParseFinite(string key, string number)
    {
        var value = double.Parse(number, NumberStyles.Float, CultureInfo.InvariantCulture);
        if (!double.IsFinite(value))
        {
            return NotFinite(key);
        }

        var digits = number.AsSpan();
        var exponent = digits.IndexOfAny('e', 'E');
        digits = exponent < 0 ? digits : digits[..exponent];
        if (value == 0 && digits.IndexOfAnyInRange('1', '9') >= 0)
        {
            return new Fault("RANGE", $"{key} is too close to 0");
        }

        // Normalise -0 to 0, because the sign would change the bits of later results.
        return value == 0 ? 0.0 : value;
    }

    internal static bool IsNotFinite(string text)
    {
        var word = text.AsSpan().TrimStart("+-").TrimStart('.');
        foreach (var name in NonFiniteWords)
        {
            if (word.Equals(name, StringComparison.OrdinalIgnoreCase))
            {
                return true;
            }
        }

        return false;
    }

    internal static Fault NotFinite(string key) => new("NOT_FINITE", $"{key} must be a finite number");

    private static int GetErrorOffset(string text, int length) => Math.Min(length, Math.Max(0, text.Length - 1));

    private static int CountDigits(ReadOnlySpan<char> text)
    {
        var length = text.IndexOfAnyExceptInRange('0', '9');
        return length < 0 ? text.Length : length;
    }
}
