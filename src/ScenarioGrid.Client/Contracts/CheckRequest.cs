using System.Globalization;
using System.Numerics;
using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Client.Contracts;

/// <summary>A request to check a model by visiting all of its reachable states.</summary>
/// <param name="Text">The text of the model file, at most 256 KiB.</param>
/// <param name="Constants">Overrides for the constants in the file, such as "n=7".</param>
/// <param name="MaxStates">Maximum number of states to visit before the check stops.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.CheckRequest")]
[Immutable]
public sealed record CheckRequest(
    [property: Id(0)] string Text, [property: Id(1)] string[] Constants,
    [property: Id(2)] long MaxStates)
{
    /// <summary>A SHA-256 hash of the request. Equal requests have equal keys.</summary>
    public string Key => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(
        string.Join('\n', [.. Constants, MaxStates.ToString(CultureInfo.InvariantCulture), Text]))));

    /// <summary>Parses the model and applies the constants.</summary>
    /// <exception cref="GridException">INVALID: the model or a constant cannot be parsed.</exception>
    public CheckModel ParseModel()
    {
        var constants = new Dictionary<string, BigInteger>(StringComparer.Ordinal);
        foreach (var text in Constants)
        {
            var (name, value) = CheckConstants.ParseOverride(text)
                ?? throw new GridException(
                    GridErrorCode.Invalid, $"'{text}' is not a valid constant; write name=number");
            constants[name] = value;
        }

        try
        {
            var diagnostics = new DiagnosticBag();
            var bytes = Encoding.UTF8.GetBytes(Text);

            // A request covers one model. Ignoring the sweep would report a pass for values that were not checked.
            var sweep = CheckConstants.ReadSweep("model", bytes, diagnostics);
            if (sweep.Select(axis => axis.Constant).Except(constants.Keys).FirstOrDefault() is { } swept)
            {
                throw new GridException(
                    GridErrorCode.Invalid,
                    $"the model sweeps {swept}; send one request for each value, with set={swept}=number");
            }

            return CheckFile.Read("model", bytes, constants, diagnostics)
                ?? throw new GridException(GridErrorCode.Invalid, string.Join('\n', diagnostics.Sorted()));
        }
        catch (Exception e) when (e is not (GridException or OutOfMemoryException))
        {
            throw new GridException(GridErrorCode.Invalid, $"the text is not a valid model: {e.Message}");
        }
    }
}
