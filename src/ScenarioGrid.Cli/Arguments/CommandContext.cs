using System.CommandLine;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Cli.Arguments;

/// <summary>The configuration with which a command is invoked. It carries the catalog of that invocation.</summary>
/// <param name="catalog">The built-in kinds and those of the plug-ins, created on first use.</param>
internal sealed class CommandContext(Lazy<ComponentCatalog> catalog) : InvocationConfiguration
{
    public ComponentCatalog Catalog => catalog.Value;
}

/// <summary>Gives commands access to their <see cref="CommandContext"/>.</summary>
internal static class CommandContextExtensions
{
    /// <summary>Returns the built-in kinds together with those of the plug-ins of this command line.</summary>
    public static ComponentCatalog GetCatalog(this ParseResult parsed) =>
        ((CommandContext)parsed.InvocationConfiguration).Catalog;
}
