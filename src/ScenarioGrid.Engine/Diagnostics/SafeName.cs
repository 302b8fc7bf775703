using System.Globalization;

namespace ScenarioGrid.Engine.Diagnostics;

/// <summary>
/// The rules for user-defined names of campaigns, runs, owners and clusters. A valid name is safe to use as a file
/// name, in a storage key and in a URL.
/// </summary>
public static class SafeName
{
    /// <summary>The naming rule, for use in error messages.</summary>
    public const string Rule = "use at most 64 letters, digits, '.', '_' and '-', not starting with '.' or '-'";

    /// <summary>The maximum length of the name of an account, an asset or a price factor.</summary>
    public const int MaxSymbolLength = 128;

    private const int MaxLength = 64;

    /// <summary>Returns true if a text is a valid name.</summary>
    public static bool IsValid(string text) =>
        text.Length is > 0 and <= MaxLength && text[0] is not ('.' or '-')
        && text.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '_' or '-');

    /// <summary>Returns true if a text can name an asset, as in a book. It is not safe as a file name or key.</summary>
    public static bool IsSymbol(string text) => text.Length is > 0 and <= MaxSymbolLength && !text.Any(char.IsControl);

    /// <summary>Returns true if a symbol can name a price factor, which becomes part of the route to a slot.</summary>
    public static bool IsFactor(string symbol) => !symbol.AsSpan().ContainsAny('/', '|');

    /// <summary>Returns true if Windows reads a file name as a device, or removes its last character.</summary>
    public static bool IsReservedOnWindows(string name)
    {
        var stem = name.Split('.')[0].TrimEnd().ToUpperInvariant();
        var isPort = stem.Length == 4 && stem[..3] is "COM" or "LPT" && char.IsAsciiDigit(stem[3]);
        return isPort || stem is "CON" or "PRN" or "AUX" or "NUL" || name.EndsWith('.');
    }

    /// <summary>Converts a name to a column name. For example, "vaults.badDebt" becomes vaults_badDebt.</summary>
    public static string ToColumnName(string name) =>
        name.Replace('.', '_').Replace('-', '_').Replace('@', '_').Replace("*", "all", StringComparison.Ordinal);

    /// <summary>Returns true if two names map to the same column. Column names are case-insensitive.</summary>
    public static bool HaveSameColumn(string one, string other) =>
        ToColumnName(one).Equals(ToColumnName(other), StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Appends a number to a name, as in <c>crisis-03</c>. A long name is truncated so that the result is still valid.
    /// </summary>
    public static string AppendNumber(string name, long number)
    {
        var suffix = string.Create(CultureInfo.InvariantCulture, $"-{number:00}");
        return name[..Math.Min(name.Length, MaxLength - suffix.Length)] + suffix;
    }
}
