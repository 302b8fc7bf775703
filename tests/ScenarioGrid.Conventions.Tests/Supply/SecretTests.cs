using System.Text.RegularExpressions;

namespace ScenarioGrid.Conventions.Tests.Supply;

/// <summary>Checks that the repository contains no secrets.</summary>
public partial class SecretTests
{
    private static readonly string[] BinaryExtensions = [".png", ".parquet"];

    /// <summary>Placeholder secrets that tests use.</summary>
    private static readonly string[] Samples = ["canary", "0123456789abcdef0123456789abcdef"];

    [Fact]
    public void No_file_contains_a_secret()
    {
        var files = Repository.Files("", "").Concat(Repository.Files(".ci", ""))
            .Where(f => !BinaryExtensions.Contains(Path.GetExtension(f)));
        var lines = files.SelectMany(f => Repository.Lines(f).Select((text, i) => (Location: $"{f}:{i + 1}", text)));
        Violations.AssertNone(lines
            .Where(l => Secret().IsMatch(l.text) && !Samples.Any(s => l.text.Contains(s, StringComparison.Ordinal)))
            .Select(l => l.Location));
    }

    /// <remarks>Each sample is split in two so that the scan does not report this file.</remarks>
    [Theory]
    [InlineData("-----BEGIN ", "PRIVATE KEY-----")]
    [InlineData("-----BEGIN OPENSSH ", "PRIVATE KEY-----")]
    [InlineData("AKIA", "IOSFODNN7EXAMPLE")]
    [InlineData("ghp_", "0123456789abcdefghijklmnopqrstuvwxyz")]
    [InlineData("SCENARIOGRID_TOKEN=sg_", "00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff")]
    [InlineData("eyJhbGciOiJIUzI1NiJ9.", "eyJzdWIiOiIxMjM0NTY3ODkwIn0.c2lnbmF0dXJl")]
    [InlineData("redis://user:", "hunter2hunter2@redis:6379")]
    [InlineData("\"password\": \"", "c0rrecth0rsebattery\"")]
    public void The_pattern_detects_a_secret(string prefix, string suffix) => Assert.Matches(Secret(), prefix + suffix);

    [GeneratedRegex("""
        -----BEGIN[ A-Z]*PRIVATE\ KEY-----
        | \b(AKIA|ASIA)[0-9A-Z]{16}\b
        | \b(gh[pousr]_|github_pat_|glpat-|xox[abprs]-)[0-9A-Za-z_-]{20,}
        | \bsg_[0-9a-f]{64}\b
        | \beyJ[\w-]{10,}\.eyJ[\w-]{10,}\.[\w-]{10,}
        | ://[^\s/:@"'$<{]+:[^\s/:@"'$<{]{8,}@
        | (?i:password|secret|api_?key)"?\s*[:=]\s*"(?=[^"]*[0-9])[0-9A-Za-z+/=_-]{16,}"
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Secret();
}
