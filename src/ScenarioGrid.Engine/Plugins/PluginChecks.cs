using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Plugins;

/// <summary>The checks that find mistakes in a plug-in when it is loaded, instead of during a run.</summary>
internal static class PluginChecks
{
    /// <summary>Resolves the types and members that an assembly uses.</summary>
    /// <remarks>
    /// Two builds of the kernel can have the same version number and different members. The runtime would notice that
    /// only when it compiles a method, and every cell would then fail.
    /// </remarks>
    /// <exception cref="TypeLoadException">A type does not exist.</exception>
    /// <exception cref="MissingMemberException">A member does not exist.</exception>
    public static void ResolveReferences(Assembly assembly)
    {
        using var file = new PEReader(File.OpenRead(assembly.Location));
        var metadata = file.GetMetadataReader();
        var types = metadata.TypeReferences.Select(handle => MetadataTokens.GetToken(handle));
        var members = metadata.MemberReferences.Select(handle => MetadataTokens.GetToken(handle));
        foreach (var token in types.Concat(members))
        {
            try
            {
                assembly.ManifestModule.ResolveMember(token);
            }
            catch (ArgumentException)
            {
                // The reference is in generic code, and cannot be resolved without type arguments.
            }
        }
    }

    /// <summary>Returns the first mistake in the kinds that an assembly declares, or null if there is none.</summary>
    /// <exception cref="InvalidOperationException">A component is malformed.</exception>
    public static string? FindMistakeInKinds(Assembly assembly)
    {
        if (assembly.GetTypes().FirstOrDefault(type => !type.IsVisible && DeclaresKind(type)) is { } hidden)
        {
            return $"{hidden.FullName} declares a kind but is not public. Make it public.";
        }

        var catalog = new ComponentCatalog(assembly);
        if (catalog.Skipped is [var skipped, ..])
        {
            return $"{skipped}. Add the attribute, or make the class abstract or internal.";
        }

        List<ComponentKind> kinds = [.. catalog.Components.Values, .. catalog.Shocks.Values];
        if (kinds.Count == 0)
        {
            return "it contains no components. A plug-in needs a public class with [Component] or [Shock].";
        }

        return kinds.Find(kind => !IsValidKindName(kind.Name)) is { } misnamed
            ? $"{misnamed.Type.FullName} declares the kind '{misnamed.Name}'. Use lower-case letters, digits and "
                + "hyphens, starting with a letter."
            : null;
    }

    private static bool DeclaresKind(Type type) =>
        type.IsDefined(typeof(ComponentAttribute)) || type.IsDefined(typeof(ShockAttribute));

    private static bool IsValidKindName(string name) =>
        name is [>= 'a' and <= 'z', ..]
        && name.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c == '-');
}
