using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace ScenarioGrid.Monitoring.Snapshots;

/// <summary>The identity of a warning. It depends on words, symbols and addresses, but not on figures.</summary>
internal static partial class WarningKey
{
    private const int Bytes = 16;

    public static string From(string warning) =>
        Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(Figure().Replace(warning, "#"))), 0, Bytes);

    [GeneratedRegex(@"\b[0-9]+(?:[.,][0-9]+)*[kMBT]?\b")]
    private static partial Regex Figure();
}
