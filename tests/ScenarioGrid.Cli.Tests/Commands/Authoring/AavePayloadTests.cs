using System.Globalization;
using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Reporting.Tables;
using ScenarioGrid.Starters.Lending;
using Xunit.Abstractions;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

/// <summary>The payloads that Aave's governance executed, each stated as changes to the book before it.</summary>
/// <remarks>A diff has only the fields that change, so the other terms of the book are placeholders.</remarks>
[Trait("Length", "Long")]
public sealed class AavePayloadTests(ITestOutputHelper output)
{
    [SkippableFact]
    public void Nine_in_ten_real_payloads_can_be_stated_without_editing_a_file()
    {
        var data = Environment.GetEnvironmentVariable("SCENARIOGRID_DATA");
        Skip.If(string.IsNullOrEmpty(data), "SCENARIOGRID_DATA does not name a folder with changes");
        var lines = File.ReadAllLines(Path.Combine(data!, "changes", "aave-payload-diffs.jsonl"));

        var stated = lines.Count(line => CanState(JsonNode.Parse(line)!));

        output.WriteLine($"{stated} of {lines.Length} payloads can be stated");
        Assert.InRange(stated, 113, 125);
    }

    private bool CanState(JsonNode line)
    {
        try
        {
            var payload = new Payload(line["diff"]!);
            if (payload.Changes.Count > 0)
            {
                Assert.NotEmpty(ChangeSummary.Create(ChangeParser.Parse(payload.Book, payload.Changes)).Sentences);
            }

            return true;
        }
        catch (FormatException error)
        {
            output.WriteLine($"{line["payload"]}: {error.Message}");
            return false;
        }
    }

    /// <summary>The translation of a diff.</summary>
    private sealed class Payload
    {
        private const int MaxReserves = 128;

        private static readonly string[] FieldsWithoutTerm =
            ["oracle", "isPaused", "debtCeiling", "isBorrowableInIsolation"];

        private static readonly Dictionary<string, BookTerm> Terms = new()
        {
            ["ltv"] = BookTerm.Ltv,
            ["liquidationThreshold"] = BookTerm.LiquidationThreshold,
            ["liquidationBonus"] = BookTerm.LiquidationBonus,
            ["liquidationProtocolFee"] = BookTerm.ProtocolFee,
            ["reserveFactor"] = BookTerm.ReserveFactor,
            ["supplyCap"] = BookTerm.SupplyCap,
            ["borrowCap"] = BookTerm.BorrowCap,
            ["isFrozen"] = BookTerm.Frozen,
            ["borrowingEnabled"] = BookTerm.Borrowable,
        };

        private static readonly Dictionary<string, BookTerm> Rates = new()
        {
            ["baseVariableBorrowRate"] = BookTerm.RateBase,
            ["optimalUsageRatio"] = BookTerm.RateKink,
            ["variableRateSlope1"] = BookTerm.RateSlope,
            ["variableRateSlope2"] = BookTerm.RateSlopeHigh,
        };

        private static readonly Dictionary<string, BookTerm> Bitmaps = new()
        {
            ["collateralBitmap"] = BookTerm.Collateral,
            ["borrowableBitmap"] = BookTerm.Borrowable,
        };

        private readonly Dictionary<int, string> _listed = [];

        /// <exception cref="FormatException">The diff changes a field for which there is no term.</exception>
        public Payload(JsonNode diff)
        {
            IEnumerable<KeyValuePair<string, JsonNode?>> List(string section) => diff[section]?.AsObject() ?? [];

            AddAsset("R0");
            foreach (var (token, fields) in List("reserves").Concat(List("strategies")))
            {
                ReadAsset(token, fields!.AsObject());
            }

            foreach (var (number, fields) in List("eModes"))
            {
                ReadMode($"e{number}", fields!.AsObject());
            }
        }

        public PositionBook Book { get; private set; } = new([], []);

        public List<string> Changes { get; } = [];

        /// <summary>Converts Aave's basis points and rays. Its cap of 0 is no cap.</summary>
        private static double Read(BookSetting setting, JsonNode? node)
        {
            var text = node!.ToString();
            if (bool.TryParse(text, out var isOn))
            {
                return Convert.ToDouble(isOn);
            }

            var number = double.Parse(text, CultureInfo.InvariantCulture);
            return setting switch
            {
                { IsCap: true } => number == 0 ? double.PositiveInfinity : number,
                { IsRate: true } => number / 1e27,
                { Term: BookTerm.LiquidationBonus } => Math.Max(number - 1e4, 0) / 1e4,
                _ => number / 1e4,
            };
        }

        private void ReadAsset(string token, JsonObject fields)
        {
            if (FieldsWithoutTerm.FirstOrDefault(fields.ContainsKey) is { } field)
            {
                throw new FormatException($"there is no term for {field}");
            }

            if (fields["to"]?["id"] is { } id)
            {
                _listed.Add((int)id, token);
                Changes.AddRange([$"{token}.price=1", $"{token}.follows=USD"]);
            }

            AddAsset(token);
            ReadTerms(fields, term => new BookSetting(term, token));
        }

        private void ReadMode(string name, JsonObject fields)
        {
            var created = fields["to"];
            if (created is null)
            {
                Book = Book with { Modes = [.. Book.Modes, new BookMode(name, [0], [0], 0, 0.97, 0.01)] };
            }

            ReadTerms(fields, term => new BookSetting(term, Asset: null, name));
            foreach (var (field, term) in Bitmaps)
            {
                var before = FindMembers(fields[field]?["from"]);
                var after = FindMembers(created?[field] ?? fields[field]?["to"]);
                foreach (var asset in before.Except(after).Concat(after.Except(before)))
                {
                    AddAsset(asset);
                    var setting = new BookSetting(term, asset, name);
                    Book = created is null ? setting.Apply(Book, Convert.ToDouble(before.Contains(asset))) : Book;
                    State(setting, Convert.ToDouble(after.Contains(asset)));
                }
            }
        }

        private void ReadTerms(JsonObject fields, Func<BookTerm, BookSetting> getSetting)
        {
            foreach (var (field, term) in Terms.Concat(Rates))
            {
                var setting = getSetting(term);
                if (fields[field] is { } change)
                {
                    Book = setting.Apply(Book, Read(setting, change["from"]));
                }

                if ((fields["to"]?[field] ?? fields[field]?["to"]) is { } value)
                {
                    State(setting, Read(setting, value));
                }
            }
        }

        private List<string> FindMembers(JsonNode? bitmap)
        {
            var bits = UInt128.Parse(bitmap?.ToString() ?? "0", CultureInfo.InvariantCulture);
            var ids = Enumerable.Range(0, MaxReserves).Where(id => UInt128.IsOddInteger(bits >> id));
            return [.. ids.Select(id => _listed.GetValueOrDefault(id, $"R{id}"))];
        }

        private void State(BookSetting setting, double value)
        {
            var key = setting.Mode is null ? setting.Key["assets.".Length..] : setting.Key;
            Changes.Add($"{key}={TermText.FormatValue(setting, value)}");
        }

        /// <summary>Adds an asset that existed before the payload.</summary>
        private void AddAsset(string name)
        {
            if (Book.IndexOfAsset(name) >= 0 || _listed.ContainsValue(name))
            {
                return;
            }

            var asset = new BookAsset(name, Price: 1, Threshold: 0.9, Bonus: 0.01, BookAsset.DollarFactor)
            {
                LoanToValue = 0,
                ProtocolFee = 0.1,
                ReserveFactor = 0.1,
                Supplied = 100,
                Borrowed = 10,
                IsBorrowable = true,
                Rates = new RateCurve(0, 0.9, 0.04, 0.6),
            };
            Book = Book with { Assets = [.. Book.Assets, asset] };
        }
    }
}
