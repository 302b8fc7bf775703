using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Http;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Web.Api;

/// <summary>Reads a request body as JSON. An unknown, repeated or missing property is an error.</summary>
internal static class JsonBody
{
    private const int MaxDepth = 8;

    private static readonly JsonSerializerOptions Strict = new(ApiDocuments.Options)
    {
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        AllowDuplicateProperties = false,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        MaxDepth = MaxDepth,
    };

    /// <summary>Reads the body, whose size the server has limited.</summary>
    /// <exception cref="GridException">INVALID.</exception>
    public static async Task<T> ReadAsync<T>(HttpContext http)
    {
        var text = CampaignRoutes.Decode(await CampaignRoutes.ReadBodyAsync(http));
        try
        {
            return JsonSerializer.Deserialize<T>(text, Strict) ?? throw new JsonException("It is null.");
        }
        catch (JsonException e)
        {
            throw new GridException(GridErrorCode.Invalid, $"the body is not a valid {typeof(T).Name}: {e.Message}");
        }
    }

    /// <summary>Rejects null among the items of a property, which the serialiser does not check.</summary>
    public static void RejectNull(IEnumerable<string?>? items, string property)
    {
        if (items is not null && items.Contains(null))
        {
            throw new GridException(GridErrorCode.Invalid, $"'{property}' must contain only text, not null");
        }
    }
}
