using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace ScenarioGrid.Grains.Snapshots;

/// <summary>The identity of a warning. It depends on words, symbols and addresses, but not on figures.</summary>
internal static partial class WarningKey
{
    private const int Bytes = 16;
    private const string Underwater = "is under water at the start";

    public static string From(string warning)
    {
        // The account that a warning about debt under water names is only an example.
        var text = warning.Contains(Underwater, StringComparison.Ordinal) ? Underwater : Figure().Replace(warning, "#");
        return Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, Bytes);
    }

    /// <summary>Returns false if a warning is about debt that the run simulates.</summary>
    public static bool CanHideRisk(string warning) => !warning.Contains(Underwater, StringComparison.Ordinal);

    [GeneratedRegex(@"\b[0-9]+(?:[.,][0-9]+)*[kMBT]?\b")]
    private static partial Regex Figure();
}
