using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Engine.Inputs.MarketData;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The options of commands that read price files. Each is given once, or once per file.</summary>
internal sealed class PriceOptions
{
    private readonly Dictionary<PriceFileOption, Option<string[]>> _options =
        PriceFileOptions.All.ToDictionary(option => option, CreateOption);

    /// <summary>The command-line options.</summary>
    public IEnumerable<Option> All => _options.Values;

    /// <summary>Returns the number of columns or symbols that are selected.</summary>
    public int CountSelections(ParseResult parsed) => _options.Where(pair => pair.Key.Key is "close" or "symbol")
        .Max(pair => parsed.GetValue(pair.Value)?.Length ?? 0);

    /// <summary>Returns the options of each file.</summary>
    /// <exception cref="PriceFileException">A value is invalid.</exception>
    public PriceFileOptions[] Read(ParseResult parsed, int fileCount) =>
        [.. Enumerable.Range(0, fileCount).Select(file => Read(parsed, file, fileCount))];

    private static Option<string[]> CreateOption(PriceFileOption option) => new(option.Flag)
    {
        Description = option.Description,
        HelpName = option.Choices is { } choices ? string.Join('|', choices) : "value",
        AllowMultipleArgumentsPerToken = false,
    };

    private PriceFileOptions Read(ParseResult parsed, int file, int fileCount)
    {
        var options = new PriceFileOptions();
        foreach (var (option, flag) in _options)
        {
            if (parsed.GetValue(flag) is not { Length: > 0 } given)
            {
                continue;
            }

            CommonOptions.Require(given.Length == 1 || given.Length == fileCount,
                $"{option.Flag} is given {given.Length} times for {fileCount} files; give it once, or once per file");
            var value = given[given.Length == 1 ? 0 : file];
            options = value == "auto" ? options : options.With(option, value);
        }

        return options;
    }
}
