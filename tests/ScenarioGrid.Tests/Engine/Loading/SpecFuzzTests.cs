using System.Diagnostics;
using System.Globalization;
using System.Text;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Tests.Engine.Yaml;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>Fuzz tests that parse mutated campaign files. A failure prints the input that reproduces it.</summary>
[Trait("Run", "Nightly")]
public class SpecFuzzTests
{
    private const string OneLine = @"\Afuzz\.yaml:[1-9]\d*:[1-9]\d*: [A-Z0-9_]+: [^\p{Cc}\u2028\u2029]+\z";
    private const int Seed = 20200312;
    private const int MutationsPerSecond = 4_000;
    private static readonly TimeSpan MaxParseTime = TimeSpan.FromSeconds(2);

    private static readonly string[] Snippets =
    [
        "[", "]", "{", "}", "'", "\"", "\\", "\t", " ", "\n", "\r\n", ": ", "- ", "? ", ", ", "#", " #", "&a ",
        "*a", "!t ", "!!", "%", "|", ">", "|2-\n", "---\n", "...\n", "<<: ", "~", "@", "`", "0x10", "010", "1_000",
        ".nan", ".inf", "1e999", "\u0430", "\uff11", "\u0000", "\u0085", "\u2028", "\ufeff", "\u202e", "\U0001F600",
        "[[[[[[[[[[[[[[[[[", "- - - - - - - - - - - - ", "\n\n\n", "\"\\u",
    ];

    private static readonly string[] Units = ["USD", "%", "%/yr", "bps", "s", "m", "h", "d", "blocks"];

    [Fact]
    [Trait("Length", "Long")]
    public void The_parser_never_throws_hangs_or_fails_silently()
    {
        var seeds = Seeds();
        var random = new Random(Seed);
        var seconds = Seconds();
        var clock = Stopwatch.StartNew();
        var mutations = 0;
        while (mutations < seconds * MutationsPerSecond && clock.Elapsed.TotalSeconds < seconds)
        {
            Check(Mutate(seeds, random));
            mutations++;
        }

        Assert.True(mutations > 0, "no variant was read");
    }

    private static void Check(byte[] bytes)
    {
        try
        {
            var problems = new DiagnosticBag();
            SpecNode? root = null;
            var elapsed = WorkClock.Measure(() => root = SpecReader.Read("fuzz.yaml", bytes, problems));
            var lines = problems.Sorted().Select(p => p.ToString()).ToList();

            Assert.True(elapsed < MaxParseTime, $"took {elapsed}");
            Assert.True(root is not null || lines.Count > 0, "the parser returned neither a tree nor an error");
            Assert.All(lines, line => Assert.Matches(OneLine, line));
            Assert.Equal(lines, lines.Distinct());
            foreach (var scalar in TestYaml.All(root).OfType<SpecScalar>())
            {
                QuantityText.Parse("x", scalar.Text, Units).TryGet(scalar, problems, out _);
                NumberText.ParseInteger("x", scalar.Text, 1, 10).TryGet(scalar, problems, out _);
            }
        }
        catch (Exception e)
        {
            throw new InvalidOperationException($"input (base64): {Convert.ToBase64String(bytes)}", e);
        }
    }

    private static byte[] Mutate(List<byte[]> seeds, Random random)
    {
        var bytes = new List<byte>(seeds[random.Next(seeds.Count)]);
        for (var left = 1 + random.Next(6); left > 0; left--)
        {
            var at = random.Next(bytes.Count + 1);
            var length = Math.Min(bytes.Count - at, 1 + random.Next(random.Next(4) == 0 ? 400 : 12));
            switch (random.Next(6))
            {
                case 0 when length > 0:
                    bytes[at] ^= (byte)(1 << random.Next(8));
                    break;
                case 1:
                    bytes.RemoveRange(at, length);
                    break;
                case 2:
                    bytes.InsertRange(random.Next(bytes.Count + 1), bytes.GetRange(at, length));
                    break;
                case 3:
                    var other = seeds[random.Next(seeds.Count)];
                    var from = random.Next(other.Length + 1);
                    bytes.InsertRange(at, other[from..Math.Min(other.Length, from + random.Next(200))]);
                    break;
                case 4 when length > 0:
                    bytes[at] = (byte)random.Next(256);
                    break;
                default:
                    bytes.InsertRange(at, Encoding.UTF8.GetBytes(Snippets[random.Next(Snippets.Length)]));
                    break;
            }
        }

        return [.. bytes];
    }

    private static List<byte[]> Seeds()
    {
        var seeds = Corpus.BadNames.Select(Corpus.Bytes).ToList();
        var examples = Path.Combine(Corpus.Root, "examples");
        if (Directory.Exists(examples))
        {
            var files = Directory.GetFiles(examples, "*.yaml", SearchOption.AllDirectories);
            seeds.AddRange(files.Order(StringComparer.Ordinal).Select(File.ReadAllBytes));
        }

        return seeds;
    }

    /// <summary>Returns the time budget in seconds from SCENARIOGRID_FUZZ_SECONDS. The default is 5.</summary>
    private static int Seconds()
    {
        var text = Environment.GetEnvironmentVariable("SCENARIOGRID_FUZZ_SECONDS");
        var isSet = int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds);
        return isSet ? Math.Max(1, seconds) : 5;
    }
}
