using System.Globalization;

namespace ScenarioGrid.Engine.Diagnostics;

/// <summary>Names that people give: of campaigns, runs, owners and clusters. Each is safe as the name of a file, as
/// part of a key and in an address.</summary>
public static class PlainName
{
    /// <summary>What a name may be, for whoever gave another.</summary>
    public const string Rule = "use letters, digits, . _ - (at most 64, the first no . or -)";

    private const int LengthMax = 64;

    /// <summary>Whether a text may be a name.</summary>
    public static bool Is(string text) =>
        text.Length is > 0 and <= LengthMax && text[0] is not ('.' or '-')
        && text.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '_' or '-');

    /// <summary>A name as the column of a table: "vaults.badDebt" as vaults_badDebt.</summary>
    public static string Column(string name) => name.Replace('.', '_').Replace('-', '_');

    /// <summary>True where two names are one column: queries do not tell capitals apart.</summary>
    public static bool AreAlike(string one, string other) =>
        Column(one).Equals(Column(other), StringComparison.OrdinalIgnoreCase);

    /// <summary>The name of a run or campaign made of another name: <c>crisis-03</c>. It is a plain name too, so a long
    /// one is cut.</summary>
    public static string Numbered(string name, long number)
    {
        var end = string.Create(CultureInfo.InvariantCulture, $"-{number:00}");
        return name[..Math.Min(name.Length, LengthMax - end.Length)] + end;
    }
}
