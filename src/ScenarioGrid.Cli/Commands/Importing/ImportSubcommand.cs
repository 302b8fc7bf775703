using System.CommandLine;
using System.Globalization;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Commands.Importing;

/// <summary>The options and the steps that all kinds of import share.</summary>
internal sealed class ImportSubcommand
{
    private const int MaxTimeoutSeconds = 3600;
    private const string FolderOption = "--dir";
    private const string UpdateOption = "--update";

    private readonly Argument<string> _address = new("address");

    private readonly Option<string> _block = new("--block")
    {
        Description = "Number of the block to read. An old block needs an archive node",
        HelpName = "n|latest",
        DefaultValueFactory = _ => "latest",
    };

    private readonly Option<long?> _chainId = new("--chain-id")
    {
        Description = "Fail unless the node serves this chain",
        HelpName = "id",
    };

    private readonly Option<string> _folder = new(FolderOption)
    {
        Description = "New or empty folder to write to",
        HelpName = "folder",
    };

    private readonly Option<bool> _update = new(UpdateOption)
    {
        Description = "Replace the data of an earlier import in the folder, and keep its campaign.yaml",
    };

    private readonly Option<string> _cache = new("--cache")
    {
        Description = "Folder of the cache [default: scenariogrid/import in the user's cache folder]",
        HelpName = "folder",
    };

    private readonly Option<bool> _noCache = new("--no-cache") { Description = "Neither read nor write the cache" };

    private readonly Option<int> _timeout = new("--request-timeout")
    {
        Description = "Seconds allowed for one request",
        HelpName = "seconds",
        DefaultValueFactory = _ => 60,
    };

    /// <summary>Creates a subcommand.</summary>
    /// <param name="kind">Its name, which is also the default name of the folder.</param>
    /// <param name="description">Its help text.</param>
    /// <param name="addressDescription">The contract whose address it takes.</param>
    /// <param name="createImporter">Creates the importer from the command line and the address.</param>
    /// <param name="options">The options of this kind.</param>
    public static Command Create(string kind, string description, string addressDescription,
        Func<ParseResult, Address, Importer> createImporter, params Option[] options)
    {
        var shared = new ImportSubcommand();
        shared._address.Description = addressDescription;
        shared._folder.DefaultValueFactory = _ => kind;
        var command = new Command(kind, description + "\n\nThe URL of the JSON-RPC node is read from "
            + $"{RpcSecret.RpcUrlVariable}, or from the file that {RpcSecret.RpcUrlFileVariable} names.")
        {
            shared._address, shared._block, shared._folder, shared._update,
        };
        CommonOptions.AddTo(command, [.. options, shared._chainId, shared._timeout, shared._cache, shared._noCache]);
        command.SetAction((parsed, stop) => shared.RunAsync(parsed, createImporter, stop));
        return command;
    }

    /// <summary>Parses an address on the command line.</summary>
    /// <remarks>The error does not repeat the text, which may be a private key that was pasted by mistake.</remarks>
    public static Address ParseAddress(string text, string name) => Address.TryParse(text, out var address)
        ? address
        : throw new CommandException(ExitCode.Usage, $"{name} must be {Address.Format}");

    /// <summary>Returns the folder of the import that the command updates, or null.</summary>
    public static string? FindUpdatedFolder(ParseResult parsed) =>
        parsed.GetValue<bool>(UpdateOption) ? parsed.GetValue<string>(FolderOption) : null;

    private static void Print(ImportResult result, Terminal terminal)
    {
        terminal.WriteParagraph(result.Summary);
        terminal.WriteItem("Block:   ", $"{result.Block}, hash {result.Block.Hash}");
        foreach (var check in result.Checks)
        {
            terminal.WriteItem("Checked: ", check);
        }

        foreach (var group in result.Factors.Items.GroupBy(item => $"{item.Value} ({item.Source})", item => item.Name))
        {
            terminal.WriteItem("Factor:  ", $"{string.Join(", ", group)}: {group.Key}");
        }

        foreach (var warning in result.Warnings)
        {
            terminal.WriteItem("Warning: ", warning);
        }

        foreach (var line in result.Advice?.Split('\n') ?? [])
        {
            terminal.WriteItem("Starter: ", line);
        }
    }

    private async Task<int> RunAsync(
        ParseResult parsed, Func<ParseResult, Address, Importer> createImporter, CancellationToken stop)
    {
        var importer = createImporter(parsed, ParseAddress(parsed.GetRequiredValue(_address), "the address"));
        var folder = parsed.GetValue(_folder)!;
        CommonOptions.Require(folder.Length > 0, "--dir needs the name of a folder");
        var isUpdate = parsed.GetValue(_update);
        if (isUpdate)
        {
            ImportFiles.CheckUpdate(folder, importer.Address);
        }
        else
        {
            ImportFiles.CheckFolder(folder);
        }

        var terminal = new Terminal(noColor: false);
        var result = await importer.RunAsync(GetOptions(parsed, terminal), stop);
        Terminal.WriteError($"finished after {result.RequestCount} requests");
        var files = ImportFiles.Format(result);
        files.Add(ImportFiles.Schema, SchemaFile.Get(parsed.GetDocumentedCatalog()));
        Action<IReadOnlyDictionary<string, string>, string> write = isUpdate ? ImportFiles.Update : ImportFiles.Write;
        write(files, folder);
        Print(result, terminal);
        terminal.WriteItem("Files:   ", $"{string.Join(", ", files.Keys)} in {folder}");

        var campaign = Path.Combine(folder, ImportFiles.Campaign);
        try
        {
            CampaignLoader.Load(campaign, parsed.GetCatalog());
        }
        catch (CampaignException e)
        {
            throw new CommandException(ExitCode.Failed,
                $"the data is complete, but the campaign must be changed before it can run:\n{e.FormatWithSource()}");
        }

        Terminal.WriteError($"next: review the values marked ASSUMED, then: {ShellCommand.Format(["run", campaign])}");
        if (files.ContainsKey("positions.csv"))
        {
            var modes = files.ContainsKey("modes.csv") ? " --modes modes.csv" : "";
            Terminal.WriteError($"or assess a change, in {folder}: scenariogrid exposure positions.csv "
                + $"--assets assets.csv{modes} --change ASSET.TERM=VALUE");
        }

        return ExitCode.Ok;
    }

    private ChainOptions GetOptions(ParseResult parsed, Terminal terminal)
    {
        var seconds = parsed.GetValue(_timeout);
        CommonOptions.Require(
            seconds is >= 1 and <= MaxTimeoutSeconds, $"--request-timeout must be between 1 and {MaxTimeoutSeconds}");
        var blockText = parsed.GetValue(_block);
        var isNumber = long.TryParse(blockText, NumberStyles.None, CultureInfo.InvariantCulture, out var block);
        CommonOptions.Require(isNumber || blockText == "latest", "--block must be a block number or 'latest'");
        var cache = parsed.GetValue(_cache);
        CommonOptions.Require(cache is null || !parsed.GetValue(_noCache), "give --cache or --no-cache, but not both");
        CommonOptions.Require(cache is not "", "--cache needs the name of a folder");
        return new ChainOptions(new RpcOptions(RpcSecret.ReadRpcEndpoint()) { Timeout = TimeSpan.FromSeconds(seconds) })
        {
            Block = isNumber ? block : null,
            ChainId = parsed.GetValue(_chainId),
            CacheFolder = parsed.GetValue(_noCache) ? null : cache ?? UserCache.GetPath("import"),
            OnMessage = Terminal.WriteError,
            OnProgress = (step, fraction) => ShowProgress(terminal, step, fraction),
        };
    }

    private static void ShowProgress(Terminal terminal, string step, double fraction)
    {
        var text = string.Create(CultureInfo.InvariantCulture, $"{step}: {fraction:0 %}");
        terminal.ShowProgress(new ProgressUpdate(ProgressPhase.Import, text)
        {
            Step = step,
            Fraction = double.IsFinite(fraction) ? fraction : null,
            IsLoggedByDefault = fraction is >= 0.1 and < 1,
        });
    }
}
